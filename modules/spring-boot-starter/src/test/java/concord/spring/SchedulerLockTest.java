package concord.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Store;
import concord.testkit.Await;
import java.nio.file.Path;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;

/// `@SchedulerLock` methods on the starter's provider.
@Timeout(300)
class SchedulerLockTest {

    private static final String LOCK = "shedlock/report";

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    @EnableSchedulerLock(defaultLockAtMostFor = "1h")
    static class Job {
        @SchedulerLock(name = "report")
        public void run(Runnable work) {
            work.run();
        }
    }

    static class KeptAlive {
        @Bean
        LockProvider keptAlive(Store store, Renewals renewals) {
            return new KeepAliveLockProvider(new StoreLockProvider(store), renewals);
        }
    }

    /// Renews at once, since ShedLock's shortest period is 15 s.
    static class Renewals extends ScheduledThreadPoolExecutor {
        Renewals() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable renewal, long delay, TimeUnit unit) {
            return super.schedule(renewal, 50, TimeUnit.MILLISECONDS);
        }
    }

    @Test
    void anInterruptedJobReleasesItsLock() {
        var context =
                applications.start(
                        "concord.single-instance=true concord.data.dir=" + directory, Job.class);
        Store store = context.getBean(Store.class);
        context.getBean(Job.class)
                .run(() -> {
                    assertTrue(store.get(LOCK).isPresent());
                    Thread.currentThread().interrupt();
                });
        assertTrue(Thread.interrupted());
        assertFalse(store.get(LOCK).isPresent());
    }

    @Test
    @Tag("long")
    void aJobThatEndsDuringAnOutageReleasesItsLockAfterIt() {
        try (RestartingServer server = new RestartingServer(directory)) {
            var context = applications.start(server.client(), Job.class);
            context.getBean(Job.class).run(server::stop);

            assertTrue(server.open().get(LOCK).isPresent());
            server.serve();
            Await.until("the release", () -> server.store().get(LOCK).isEmpty());
        }
    }

    @Test
    void shedLocksKeepAliveRenewsTheLock() {
        var context =
                applications.start(
                        "concord.in-memory=true", Job.class, KeptAlive.class, Renewals.class);
        Store store = context.getBean(Store.class);
        context.getBean(Job.class)
                .run(() ->
                        Await.until(
                                "two renewals", () -> store.get(LOCK).orElseThrow().version() > 2));
        assertFalse(store.get(LOCK).isPresent());
    }
}
