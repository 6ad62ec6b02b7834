package concord.spring;

import org.springframework.beans.factory.BeanFactory;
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
    HealthIndicator concordHealthIndicator(BeanFactory beans) {
        return new AbstractHealthIndicator("cannot read the status of the store") {
            @Override
            protected void doHealthCheck(Health.Builder builder) {
                StoreHealth health = StoreHealth.of(beans);
                builder.status(health.status()).withDetails(health.details());
            }
        };
    }
}
