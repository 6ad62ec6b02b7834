package concord.reliability.application;

import static concord.reliability.application.Times.IDLE;
import static concord.reliability.application.Times.PATIENCE;
import static concord.reliability.application.Times.PAUSE;
import static concord.reliability.application.Times.SHORT;
import static concord.reliability.application.Times.TTL;

import concord.client.Client;
import concord.core.Entry;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.Barrier;
import concord.core.recipe.Counter;
import concord.core.recipe.RateLimiter;
import java.time.Duration;
import java.util.Collections;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/// A program that uses every recipe through the Java client, with its default options.
///
/// Most work shares one client. The idle work and each lone watch have their own, so that no other
/// call keeps the connection alive, or moves it to another member.
final class Application {

    private static final int LARGE_BYTES = 32 << 10;

    private final Way way;
    private final String endpoints;
    private final Shared shared;
    private final Workers workers;

    Application(Way way, String endpoints, Shared shared) {
        this.way = way;
        this.endpoints = endpoints;
        this.shared = shared;
        this.workers = new Workers(way, shared);
    }

    void start() {
        Store store = connect();
        new Watches(workers, shared).start(store, this::connect);
        new Grants(workers, shared, shared.prefix(way)).start(store, connect());
        call("put and get", store, SHORT, Value.of("small"));
        byte[] noise = new byte[LARGE_BYTES];
        new SplittableRandom(0).nextBytes(noise);
        call("large put and get", store, PAUSE.multipliedBy(2), Value.raw(noise));

        meet(store);
        count(store);
        limit(store);
    }

    private Store connect() {
        Client client = Client.connect(endpoints);
        workers.onStop(client::close);
        return client.store();
    }

    private void call(String work, Store store, Duration pause, Value value) {
        workers.repeat(
                work,
                pause,
                () -> {
                    long written = store.put(shared.prefix(way) + work, value).revision();
                    long read =
                            store.get(shared.prefix(way) + work).map(Entry::modRevision).orElse(0L);
                    workers.require(
                            read >= written, "revision " + read + " was read after " + written);
                    return true;
                });
    }

    private void meet(Store store) {
        int parties = Way.values().length;
        AtomicLong round = new AtomicLong();
        workers.repeat(
                "barrier",
                PAUSE,
                () -> {
                    shared.arrivals.put(way, round.get());
                    if (!new Barrier(store, shared.prefix + round, parties, TTL).await(PATIENCE)) {
                        return false;
                    }
                    workers.require(
                            shared.arrivals.size() == parties
                                    && Collections.min(shared.arrivals.values()) >= round.get(),
                            "barrier "
                                    + round
                                    + " has opened after the arrivals "
                                    + shared.arrivals);
                    round.incrementAndGet();
                    return true;
                });
    }

    private void count(Store store) {
        Counter counter = new Counter(store, shared.prefix + "counter");
        workers.repeat(
                "counter",
                PAUSE.multipliedBy(2),
                () -> {
                    long least = shared.additionsAcknowledged.get() + 1;
                    shared.additionsSent.incrementAndGet();
                    long sum = counter.add(1);
                    shared.additionsAcknowledged.incrementAndGet();
                    long most = shared.additionsSent.get();
                    workers.require(
                            least <= sum && sum <= most,
                            "the counter is %d, not %d to %d".formatted(sum, least, most));
                    return true;
                });
    }

    /// The period is long, since a write is repeated if the key has changed or expired meanwhile.
    private void limit(Store store) {
        RateLimiter limiter = new RateLimiter(store, shared.prefix + "shared", 1, IDLE);
        workers.repeat(
                "rate limiter",
                PAUSE,
                () -> {
                    if (limiter.tryAcquire("all").isZero()) {
                        long admitted = shared.admissions.incrementAndGet();
                        long periods = (System.nanoTime() - shared.startNanos) / IDLE.toNanos();
                        workers.require(
                                admitted
                                        <= periods
                                                + 2, // the burst, and a log time that is a little
                                // ahead
                                admitted + " calls were admitted in " + periods + " periods");
                    }
                    return true;
                });
    }

    void stop() {
        workers.stop();
    }
}
