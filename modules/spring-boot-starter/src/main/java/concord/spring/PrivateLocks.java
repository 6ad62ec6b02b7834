package concord.spring;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.recipe.LockRefusal;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;

/// Refuses the locks and elections of a standalone member, unless the application has asked for
/// one. They would exclude nothing in another instance, which has a store of its own.
final class PrivateLocks implements BeanPostProcessor, PriorityOrdered {

    private static final String CAUSE =
            "The application uses a leader or a lock, but this instance has a store of its own."
                    + " A second instance would lead too, and get the same locks.";

    private static final String CURE =
            """
            Set one of these properties:
              concord.in-memory=true             # for development; the data ends with the process
              concord.single-instance=true       # if only one instance ever runs
              concord.client.endpoints=URL,URL   # to use separate servers
              concord.cluster.members=a@HOST:7000,b@HOST:7000,c@HOST:7000   # to form a cluster
            For a cluster, see docs/spring-boot.md. Give each instance a new concord.data.dir, \
            since stores that have run alone never merge.\
            """;

    private final Environment environment;

    PrivateLocks(Environment environment) {
        this.environment = environment;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Concord member
                && ClusterSettings.isStandalone(member.settings())
                && !MemberProperties.isOn(environment, "single-instance")
                && !MemberProperties.isThrowaway(environment, member.settings())) {
            LockRefusal.set(member.store(), Refused::new);
        }
        return bean;
    }

    static final class Refused extends IllegalStateException {

        private static final long serialVersionUID = 1;

        Refused() {
            super(CAUSE + "\n" + CURE);
        }
    }

    /// Ends the log of a failed start with the cure, in place of a stack trace.
    static final class Analyzer extends AbstractFailureAnalyzer<Refused> {

        @Override
        protected FailureAnalysis analyze(Throwable failure, Refused refused) {
            BeanCreationException user = findCause(failure, BeanCreationException.class);
            return new FailureAnalysis(
                    user == null ? CAUSE : CAUSE + " See the bean '" + user.getBeanName() + "'.",
                    CURE,
                    refused);
        }
    }
}
