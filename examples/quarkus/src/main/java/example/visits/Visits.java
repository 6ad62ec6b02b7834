package example.visits;

import concord.core.Concord;
import concord.core.Store;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import org.eclipse.microprofile.config.Config;

/// Counts how often it has been run. An argument changes the property `greeting` in the store.
@QuarkusMain
public class Visits implements QuarkusApplication {

    private final Store store;
    private final Config config;

    Visits(Member member, Config config) {
        this.store = member.store();
        this.config = config;
    }

    @Override
    public int run(String... arguments) throws InterruptedException {
        if (arguments.length > 0) {
            store.put("config/greeting", arguments[0]);
            for (int i = 0; i < 100 && !greeting().equals(arguments[0]); i++) {
                Thread.sleep(50); // the change arrives in the background
            }
        }
        long visit = store.update("visits", Long.class, old -> old.orElse(0L) + 1);
        System.out.println(greeting() + " " + visit + ", counted by Concord " + Concord.version());
        return 0;
    }

    private String greeting() {
        return config.getValue("greeting", String.class);
    }
}
