package concord.simulation.world;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.ErrorCode;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.recipe.FencedLock;
import concord.core.recipe.Lock;
import concord.simulation.RareState;
import concord.testkit.Answer;
import concord.testkit.Ask;
import concord.testkit.HistoryClient;
import concord.testkit.WatchLog;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The threads of an application that use its member: they write, read strongly, watch and lock.
final class Clients {

    static final int KEYS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final World world;
    private final Dice dice;
    private final Era era;
    private final Instance instance;
    private final Concord member;
    private final Store store;

    Clients(World world, Instance instance, Concord member) {
        this.world = world;
        this.dice = world.dice;
        this.era = world.era;
        this.instance = instance;
        this.member = member;
        this.store = member.store().reading(Consistency.STRONG).timeout(TIMEOUT);
    }

    void start() {
        HistoryClient writer = era.clients().newClient(store);
        HistoryClient reader = era.clients().newClient(store);
        repeat(() -> write(writer));
        repeat(() -> reader.get(key()));
        if (dice.oneIn(2)) {
            repeat(this::watch);
        }
        if (dice.oneIn(2)) {
            repeat(this::holdLock);
        }
    }

    private boolean goesOn() {
        return instance.member().isPresent() && World.now() < World.FAULTS_END;
    }

    private void repeat(Runnable call) {
        instance.spawn(() -> {
            while (goesOn()) {
                try {
                    call.run();
                } catch (ConcordException e) {
                    if (e.code() == ErrorCode.INTERNAL) {
                        throw e;
                    }
                }
                World.sleep(1 + dice.below(2 * world.thinkMillis));
            }
        });
    }

    private String key() {
        return era.prefix() + dice.below(KEYS);
    }

    private void write(HistoryClient client) {
        String key = key();
        String value = instance.process.host() + "@" + World.now();
        if (!dice.oneIn(3)) {
            client.put(key, value);
        } else if (client.get(key) instanceof Answer.Found(_, long revision)) {
            client.put(key, value, new Ask.When.At(revision));
        }
    }

    private void watch() {
        WatchLog log = era.clients().newWatch(instance.process.host());
        long from = member.status().revision() + 1;
        try (Watcher watcher = store.watch(Watch.prefix(era.prefix()).from(from))) {
            log.begin(from);
            while (goesOn()) {
                watcher.poll(TIMEOUT).ifPresent(log::receive);
            }
        }
    }

    private void holdLock() {
        FencedLock lock =
                new Lock(store, era.prefix() + "lock", Duration.ofSeconds(3)).forThreads();
        try {
            if (lock.tryLock(6, TimeUnit.SECONDS)) {
                for (int i = dice.below(60);
                        i >= 0 && era.clients().holds(lock.token(), () -> reenters(lock));
                        i--) {
                    World.sleep(100);
                }
                lock.unlock();
            }
        } catch (IllegalStateException lost) {
            world.timeline.reach(RareState.LOCK_LOST);
        } catch (InterruptedException e) {
            world.timeline.fail("a client was interrupted", e);
        }
    }

    /// Checks a lock as Spring's leader election does.
    @SuppressWarnings("LockNotBeforeTry") // nothing runs under the inner hold
    private static boolean reenters(FencedLock lock) {
        try {
            lock.lock();
            lock.unlock();
            return true;
        } catch (IllegalStateException lost) {
            return false;
        }
    }
}
