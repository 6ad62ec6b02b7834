package concord.spring;

import concord.core.Store;
import java.time.Duration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/// Auto-configures a cache manager backed by the store when `concord.cache.ttl`, the TTL of cache
/// entries, is set.
@AutoConfiguration(
        after = MemberAutoConfiguration.class,
        beforeName = {
            "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration",
            "org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration"
        })
@ConditionalOnProperty(CacheAutoConfiguration.TTL)
public class CacheAutoConfiguration {

    static final String TTL = "concord.cache.ttl";

    /// Called by Spring.
    public CacheAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean(CacheManager.class)
    StoreCacheManager concordCacheManager(Store store, Environment environment) {
        return new StoreCacheManager(
                store, Binder.get(environment).bind(TTL, Duration.class).get());
    }
}
