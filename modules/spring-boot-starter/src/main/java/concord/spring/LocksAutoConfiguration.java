package concord.spring;

import concord.core.Store;
import java.time.Duration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.locks.LockRegistry;

/// Auto-configures distributed locks for Spring Integration and ShedLock.
@AutoConfiguration(after = MemberAutoConfiguration.class)
public class LocksAutoConfiguration {

    private static final Duration DEFAULT_TTL = Duration.ofSeconds(15);
    private static final String SINCE_INTEGRATION_7 =
            "org.springframework.integration.support.locks.DistributedLock";

    /// Called by Spring.
    public LocksAutoConfiguration() {}

    static Duration ttl(Environment environment) {
        return Binder.get(environment)
                .bind("concord.locks.ttl", Duration.class)
                .orElse(DEFAULT_TTL);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = SINCE_INTEGRATION_7)
    static class OfIntegration {

        @Bean
        @ConditionalOnMissingBean(LockRegistry.class)
        StoreLockRegistry concordLockRegistry(Store store, Environment environment) {
            return new StoreLockRegistry(store, ttl(environment));
        }
    }

    /// Spring cannot inspect a [StoreLockRegistry] where `LockRegistry` has no type parameter.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockRegistry.class)
    @ConditionalOnMissingClass(SINCE_INTEGRATION_7)
    static class OfIntegration6 {

        @Bean
        @ConditionalOnMissingBean
        @SuppressWarnings({"rawtypes", "UnnecessaryMethodReference"})
        LockRegistry concordLockRegistry(Store store, Environment environment) {
            return new StoreLockRegistry(store, ttl(environment))::obtain;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockProvider.class)
    static class OfShedLock {

        @Bean
        @ConditionalOnMissingBean(LockProvider.class)
        StoreLockProvider concordLockProvider(Store store) {
            return new StoreLockProvider(store);
        }
    }
}
