package concord.spring;

import concord.core.Concord;
import concord.core.spi.Observer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/// Auto-configures Micrometer metrics for the latency and size of an embedded member, and for
/// refused configuration. Remote servers expose their own metrics.
@AutoConfiguration(
        after = MemberAutoConfiguration.class,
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
    @ConditionalOnBean(Concord.class)
    Observer concordTimers(MeterRegistry meters) {
        return new Timers(meters);
    }

    @Bean
    @ConditionalOnBean(Concord.class)
    MeterBinder concordGauges(Concord concord) {
        return meters -> {
            gauge(
                    meters,
                    concord,
                    "concord.keys",
                    "Number of keys in the store.",
                    it -> it.status().keys());
            gauge(
                    meters,
                    concord,
                    "concord.bytes",
                    "Bytes of keys and values.",
                    it -> it.status().bytes());
            gauge(
                    meters,
                    concord,
                    "concord.revision",
                    "The store's revision.",
                    it -> it.status().revision());
            gauge(
                    meters,
                    concord,
                    "concord.ready",
                    "1 while the member serves reads and writes.",
                    it -> it.status().ready() ? 1 : 0);
            gauge(
                    meters,
                    concord,
                    "concord.voters",
                    "Members that vote.",
                    it -> it.quorum().voters().size());
            gauge(
                    meters,
                    concord,
                    "concord.learners",
                    "Members without a vote.",
                    it -> it.quorum().learners().size());
            gauge(
                    meters,
                    concord,
                    "concord.tolerance",
                    "How many more voters may fail; negative if the majority is lost.",
                    it -> it.quorum().tolerance());
        };
    }

    private static void gauge(
            MeterRegistry meters,
            Concord concord,
            String name,
            String description,
            ToDoubleFunction<Concord> value) {
        Gauge.builder(name, concord, value).description(description).register(meters);
    }
}
