package concord.spring;

import concord.client.Client;
import concord.core.Concord;
import concord.core.Status;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/// Auto-configures the `concord` indicator of `/actuator/health`, which is up while the store
/// serves reads and writes.
@AutoConfiguration(after = MemberAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnEnabledHealthIndicator("concord")
public class HealthAutoConfiguration {

    /// Called by Spring.
    public HealthAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean(name = "concordHealthIndicator")
    HealthIndicator concordHealthIndicator(
            ObjectProvider<Concord> member,
            ObjectProvider<Client> client,
            ObjectProvider<PrivateLocks> locks) {
        return new StatusHealth(
                ClusterView.of(member, client), locks.getIfAvailable(PrivateLocks::new));
    }

    private static final class StatusHealth extends AbstractHealthIndicator {

        private final ClusterView view;
        private final PrivateLocks locks;

        StatusHealth(ClusterView view, PrivateLocks locks) {
            super("cannot read the status of the store");
            this.view = view;
            this.locks = locks;
        }

        @Override
        protected void doHealthCheck(Health.Builder health) {
            Status status = view.status().get();
            if (status.ready()) {
                health.up();
            } else {
                health.outOfService();
            }
            health.withDetails(ClusterView.details(status, view.quorum().get()));
            locks.warning().ifPresent(warning -> health.withDetail("warning", warning));
        }
    }
}
