package concord.spring;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Store;
import concord.core.spi.MemberDiscovery;
import concord.core.spi.Observer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.TaskScheduler;

/// Auto-configures an embedded member and its `Store` bean, unless a client or another store is
/// defined. Its settings are the `concord.*` properties. Spring closes it after the beans that
/// depend on it.
@AutoConfiguration(after = ClientAutoConfiguration.class)
@ConditionalOnMissingBean(value = Store.class, type = OnClientProperties.CLIENT_CLASS)
public class MemberAutoConfiguration {

    /// Called by Spring.
    public MemberAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    Concord concord(
            Environment environment,
            ObjectProvider<Observer> observers,
            Optional<MemberDiscovery> discovery,
            Optional<EarlyStore> early) {
        if (AotDetector.useGeneratedArtifacts() && OnClientProperties.areSet(environment)) {
            throw new ConcordException.InvalidRequest(
                    "a concord.client property is set, but AOT processing has chosen an embedded member;"
                            + " set concord.client.endpoints in the build too, to any URL");
        }
        Settings settings = MemberProperties.of(environment);
        List<Observer> all = observers.orderedStream().toList();
        return early.map(it -> it.member(all))
                .orElseGet(() -> MemberProperties.open(environment, settings, all, discovery));
    }

    @Bean
    Store concordStore(Concord concord) {
        return concord.store();
    }

    /// Spring stops the web server before it destroys any bean, but a scheduler or executor that
    /// awaits its tasks does so only when it is destroyed itself. That must precede the member.
    @Bean
    SmartInitializingSingleton concordClosesLast(ConfigurableListableBeanFactory beans) {
        return () -> {
            for (String member : beans.getBeanNamesForType(Concord.class, false, false)) {
                Stream.of(TaskScheduler.class, Executor.class)
                        .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, false, false)))
                        .forEach(runner -> beans.registerDependentBean(member, runner));
            }
        };
    }
}
