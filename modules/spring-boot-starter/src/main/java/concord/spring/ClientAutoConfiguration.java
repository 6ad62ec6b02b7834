package concord.spring;

import concord.client.Client;
import concord.core.ConcordException;
import concord.core.Store;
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
    Client concordClient(ClientProperties properties) {
        if (properties.endpoints().isEmpty()) {
            throw new ConcordException.InvalidRequest(
                    "concord.client.endpoints is not set; set it to the servers' URLs, or remove all"
                            + " concord.client properties to embed a member");
        }
        if ((properties.certificate() == null) != (properties.key() == null)) {
            throw new ConcordException.InvalidRequest(
                    "concord.client.certificate and concord.client.key must be set together");
        }
        Client.Builder client =
                Client.builder(String.join(",", properties.endpoints()))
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
