package concord.spring;

import concord.core.Concord;
import concord.core.Store;
import concord.core.recipe.Claim;
import concord.core.spi.Observer;
import concord.spring.config.ConfigFollower;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/// Auto-configures Micrometer metrics for the latency and size of an embedded member, for locks,
/// for the election, and for the imported configuration. Remote servers expose their own metrics.
@AutoConfiguration(
        after = {
            ClientAutoConfiguration.class,
            MemberAutoConfiguration.class,
            LeaderAutoConfiguration.class
        },
        afterName = {
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration"
        })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(MeterRegistry.class)
public class MetricsAutoConfiguration {

    /// Called by Spring.
    public MetricsAutoConfiguration() {}

    @Bean
    @ConditionalOnBean(ConfigFollower.class)
    MeterBinder concordConfigGauge(ConfigFollower config) {
        return Gauge.builder("concord.config.refused", config, it -> it.refused().size())
                        .description("Keys of the imported configuration whose change is refused.")
                ::register;
    }

    @Bean
    @ConditionalOnBean(ConfigFollower.class)
    MeterBinder concordRestartGauge(ConfigFollower config) {
        return Gauge.builder(
                                "concord.config.restart.required",
                                config,
                                it -> it.restartRequired().size())
                        .description("Keys of the imported configuration that may need a restart.")
                ::register;
    }

    @Bean
    @ConditionalOnBean(WorkLifecycle.class)
    MeterBinder concordLeaderGauge(WorkLifecycle lifecycle) {
        return Gauge.builder("concord.election.leading", lifecycle.leader(), Leader::leading)
                        .description("1 while this instance leads the application's election.")
                        .tag("election", lifecycle.leader().role())
                ::register;
    }

    @Bean
    @ConditionalOnBean(WorkLifecycle.class)
    MeterBinder concordProblemGauges(BeanFactory beans) {
        return meters -> {
            for (Claim.Kind kind : WorkProblems.KINDS) {
                Gauge.builder(
                                "concord.lock.problems",
                                beans,
                                it -> WorkProblems.of(it, kind).size())
                        .description(
                                "Elections and groups of partitions from which this instance stays out.")
                        .tag("kind", kind.toString())
                        .register(meters);
            }
        };
    }

    /// No bean depends on it, so it must be created even with `spring.main.lazy-initialization`.
    @Bean
    @Lazy(false)
    @ConditionalOnBean(Store.class)
    LockMeters concordLockMeters(MeterRegistry meters, ConfigurableListableBeanFactory beans) {
        return LockMeters.observe(meters, beans);
    }

    @Bean
    @ConditionalOnBean(Concord.class)
    Observer concordTimers(MeterRegistry meters) {
        return new Timers(meters);
    }

    @Bean
    @ConditionalOnBean(Concord.class)
    MeterBinder concordGauges(Concord concord) {
        return meters -> {
            Gauges gauges = new Gauges(meters, concord);
            gauges.add("concord.keys", "Number of keys in the store.", it -> it.status().keys());
            gauges.add("concord.bytes", "Bytes of keys and values.", it -> it.status().bytes());
            gauges.add("concord.revision", "The store's revision.", it -> it.status().revision());
            gauges.add(
                    "concord.ready",
                    "1 while the member serves reads and writes.",
                    it -> it.status().ready() ? 1 : 0);
            gauges.add(
                    "concord.log.memory.bytes",
                    "Estimated heap used by the Raft log.",
                    it -> it.spi().logMemoryBytes());
            gauges.add("concord.alarms", "Faults that need an operator.", it -> it.alarms().size());
            gauges.add("concord.voters", "Members that vote.", it -> it.quorum().voters().size());
            gauges.add(
                    "concord.learners",
                    "Members without a vote.",
                    it -> it.quorum().learners().size());
            gauges.add(
                    "concord.tolerance",
                    "How many more voters may fail; negative if the majority is lost.",
                    it -> it.quorum().tolerance());
        };
    }

    private record Gauges(MeterRegistry meters, Concord concord) {

        void add(String name, String description, ToDoubleFunction<Concord> value) {
            Gauge.builder(name, concord, value).description(description).register(meters);
        }
    }
}
