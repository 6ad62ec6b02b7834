package concord.spring;

import concord.core.Store;
import java.time.Duration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.locks.LockRegistry;

/// Auto-configures distributed locks for Spring Integration and ShedLock. Their beans are lazy,
/// since a standalone member refuses them, and an application may have those libraries for
/// something else.
@AutoConfiguration(after = MemberAutoConfiguration.class)
public class LocksAutoConfiguration {

    private static final Duration DEFAULT_TTL = Duration.ofSeconds(15);
    private static final String SINCE_INTEGRATION_7 =
            "org.springframework.integration.support.locks.DistributedLock";

    /// Called by Spring.
    public LocksAutoConfiguration() {}

    @Bean
    static PrivateLocks concordPrivateLocks(Environment environment) {
        return new PrivateLocks(environment);
    }

    static Duration ttl(Environment environment) {
        return Binder.get(environment)
                .bind("concord.locks.ttl", Duration.class)
                .orElse(DEFAULT_TTL);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = SINCE_INTEGRATION_7)
    static class OfIntegration {

        @Bean
        @Lazy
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
        @Lazy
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
        @Lazy
        @ConditionalOnMissingBean(LockProvider.class)
        StoreLockProvider concordLockProvider(Store store) {
            return new StoreLockProvider(store);
        }

        /// ShedLock asks for its provider at the first job, but a refusal should end the start.
        @Bean
        @ConditionalOnBean(
                type = "net.javacrumbs.shedlock.spring.ExtendedLockConfigurationExtractor")
        SmartInitializingSingleton concordEagerLockProvider(ListableBeanFactory beans) {
            return () -> beans.getBeansOfType(StoreLockProvider.class);
        }
    }
}
