package concord.spring;

import concord.client.Client;
import concord.core.Concord;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/// Auto-configures `/actuator/concord`, if the application exposes it.
@AutoConfiguration(after = MemberAutoConfiguration.class)
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnAvailableEndpoint(MembersEndpoint.class)
public class EndpointAutoConfiguration {

    /// Called by Spring.
    public EndpointAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    MembersEndpoint concordEndpoint(ObjectProvider<Concord> member, ObjectProvider<Client> client) {
        return new MembersEndpoint(ClusterView.of(member, client));
    }
}
