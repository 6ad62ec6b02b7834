package concord.spring;

import concord.client.Client;
import concord.core.Store;
import java.util.Optional;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/// Auto-configures a client and its `Store` bean when a `concord.client` property is set. Spring
/// closes the client after the beans that depend on it.
@AutoConfiguration
@Conditional(OnClientProperties.class)
@EnableConfigurationProperties(ClientProperties.class)
public class ClientAutoConfiguration {

    /// Called by Spring.
    public ClientAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    Client concordClient(ClientProperties properties, Optional<EarlyStore> early) {
        return early.map(it -> (Client) it.client()).orElseGet(properties::connect);
    }

    @Bean
    @ConditionalOnMissingBean
    Store concordStore(Client client) {
        return client.store();
    }
}
