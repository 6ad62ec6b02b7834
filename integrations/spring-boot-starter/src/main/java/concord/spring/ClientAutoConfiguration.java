package concord.spring;

import concord.client.Client;
import concord.core.Store;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/// Auto-configures a client and its `Store` bean when `concord.client.endpoints` is set. Spring
/// closes the client after the beans that depend on it.
@AutoConfiguration
@ConditionalOnProperty(ClientProperties.PREFIX + ".endpoints")
@EnableConfigurationProperties(ClientProperties.class)
public class ClientAutoConfiguration {

    /// Called by Spring.
    public ClientAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    Client concordClient(ClientProperties properties) {
        Client.Builder client =
                Client.builder(String.valueOf(properties.endpoints()))
                        .timeout(properties.timeout());
        if (properties.token() != null) {
            client.token(properties.token());
        }
        if (properties.authority() != null) {
            client.authority(properties.authority());
        }
        if (properties.certificate() != null && properties.key() != null) {
            client.certificate(properties.certificate(), properties.key());
        }
        return client.connect();
    }

    @Bean
    @ConditionalOnMissingBean
    Store concordStore(Client client) {
        return client.store();
    }
}
