package concord.spring;

import concord.core.spi.MemberDiscovery;
import java.util.Optional;
import concord.client.Client;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.Store;
import concord.core.spi.Observer;
import concord.core.spi.Surroundings;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/// Auto-configures an embedded member and its `Store` bean, unless a client or another store is
/// defined. Its settings are the `concord.*` properties. Spring closes it after the beans that
/// depend on it.
@AutoConfiguration(after = ClientAutoConfiguration.class)
@ConditionalOnMissingBean({Store.class, Client.class})
public class MemberAutoConfiguration {

    /// Called by Spring.
    public MemberAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    Concord concord(Environment environment, ObjectProvider<Observer> observers, Optional<MemberDiscovery> discovery) {
        Settings settings = MemberProperties.of(environment);
        List<Observer> all = observers.orderedStream().toList();
        return Binder.get(environment).bind("concord.in-memory", Boolean.class).orElse(false)
                ? Concord.inMemory(settings, all, Surroundings.REAL)
                : discovery.map(it -> Concord.open(settings, all, it)).orElseGet(() -> Concord.open(settings, all));
    }

    @Bean
    Store concordStore(Concord concord) {
        return concord.store();
    }
}
