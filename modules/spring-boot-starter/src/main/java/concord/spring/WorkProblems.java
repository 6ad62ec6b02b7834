package concord.spring;

import concord.core.Store;
import concord.core.recipe.Claim;
import concord.core.recipe.LockMonitor;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;

/// Why this instance stays out of elections and groups of partitions, for its health and metrics.
final class WorkProblems {

    static final List<Claim.Kind> KINDS = List.of(Claim.Kind.ELECTION, Claim.Kind.PARTITION);

    private WorkProblems() {}

    /// Covers the annotated methods, and the recipes that the application runs on the store itself.
    static List<String> of(BeanFactory beans, Claim.Kind kind) {
        List<String> all = new ArrayList<>();
        beans.getBeanProvider(WorkLifecycle.class).ifAvailable(it -> all.addAll(it.refusals(kind)));
        beans.getBeanProvider(Store.class)
                .ifUnique(it -> all.addAll(LockMonitor.of(it).problems(kind)));
        return all;
    }
}
