package example.visits;

import concord.core.Concord;
import concord.core.recipe.Counter;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;

/// Counts how often it has been run.
@QuarkusMain
public class Visits implements QuarkusApplication {

    private final Counter visits;

    Visits(Member member) {
        this.visits = new Counter(member.store(), "visits");
    }

    @Override
    public int run(String... arguments) {
        System.out.println("Visit " + visits.add(1) + ", counted by Concord " + Concord.version());
        return 0;
    }
}
