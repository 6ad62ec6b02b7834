package concord.spring;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Store;
import concord.core.recipe.LockRefusal;
import concord.spring.config.ConfigFollower;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

/// Auto-configures the [Leader], [WhileLeader] and [WhileOwner] methods and, with Spring
/// Integration, its granted and revoked events.
///
/// @since 0.2.0
@AutoConfiguration(after = MemberAutoConfiguration.class)
@ConditionalOnSingleCandidate(Store.class)
public class LeaderAutoConfiguration {

    private static final String UNNAMED = "application";

    private static final String NEEDS_NAME =
            "the application has no name, so it would share its election with every other such"
                    + " application in this store; set spring.application.name or"
                    + " concord.leader.role. If instances without a name are running, set"
                    + " concord.leader.role="
                    + UNNAMED
                    + " to stay in their election";

    /// Called by Spring.
    public LeaderAutoConfiguration() {}

    @Bean
    @Lazy
    Scope concordScope(Store store, ObjectProvider<Concord> members, ApplicationContext context) {
        return new Scope(store, context, () -> isShared(members, context.getEnvironment()));
    }

    @Bean
    WorkLifecycle concordWorkLifecycle(
            Store store,
            ObjectProvider<Scope> scope,
            ObjectProvider<Concord> members,
            Environment environment,
            Optional<Leader.Listener> events) {
        String role = role(environment);
        String name = role.isBlank() ? UNNAMED : role;
        var leader =
                new Leader(
                        store,
                        name,
                        LocksAutoConfiguration.ttl(environment),
                        events.orElse((it, leads) -> {}),
                        () -> scope.getObject().claimElection(name));
        Runnable check =
                () -> {
                    LockRefusal.check(store);
                    if (role.isBlank() && isShared(members, environment)) {
                        throw new ConcordException.InvalidRequest(NEEDS_NAME);
                    }
                };
        var lifecycle =
                new WorkLifecycle(
                        leader,
                        check,
                        MemberProperties.isOn(environment, "leader.only-when-ready"));
        if (MemberProperties.isOn(environment, "leader.enabled")) {
            lifecycle.needed();
        }
        return lifecycle;
    }

    /// Whether other applications may campaign in the same store.
    private static boolean isShared(ObjectProvider<Concord> members, Environment environment) {
        Concord member = members.getIfUnique();
        return member == null
                ? !MemberProperties.isTest(environment)
                : !ClusterSettings.isStandalone(member.settings())
                        && !MemberProperties.isThrowaway(environment, member.settings());
    }

    /// Resolves the election's name. A placeholder in it gets its value from the store only if the
    /// placeholder has no default, and no other property source has a value.
    private static String role(Environment environment) {
        var sources =
                new MutablePropertySources(
                        ((ConfigurableEnvironment) environment).getPropertySources());
        sources.remove(ConfigFollower.SOURCE);
        ConfigurableEnvironment local = new AbstractEnvironment(sources) {};
        ConfigurationPropertySources.attach(local);
        String role = local.resolvePlaceholders(Leader.ROLE);
        return role.contains("${") ? environment.resolveRequiredPlaceholders(Leader.ROLE) : role;
    }

    @Bean
    @Lazy
    Leader concordLeader(WorkLifecycle lifecycle) {
        return lifecycle.needed();
    }

    @Bean
    static WorkMethods concordWorkMethods(ConfigurableListableBeanFactory beans) {
        return new WorkMethods(beans);
    }

    /// Exempts beans with a [WhileLeader] or [WhileOwner] method from lazy initialization. If no
    /// other bean injects such a bean, Spring would never create it, and its method would never
    /// run.
    @Bean
    static LazyInitializationExcludeFilter concordEagerLeaderWork() {
        return (name, definition, type) -> !WorkMethods.of(type).isEmpty();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(OnGrantedEvent.class)
    static class OfIntegration {

        @Bean
        Leader.Listener concordLeaderEvents(ApplicationEventPublisher events) {
            return (leader, leads) -> {
                Context context = new LeaderContext(leader);
                events.publishEvent(
                        leads
                                ? new OnGrantedEvent(leader, context, leader.role())
                                : new OnRevokedEvent(leader, context, leader.role()));
            };
        }

        private record LeaderContext(Leader leader) implements Context {

            @Override
            public boolean isLeader() {
                return leader.isLeader();
            }

            @Override
            public void yield() {
                leader.resign();
            }

            @Override
            public String getRole() {
                return leader.role();
            }
        }
    }
}
