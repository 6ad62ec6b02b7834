package concord.web.http;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/// The connections of a listener. There may be as many as its limit, if the heap has room for them
/// beside the store. Those beyond are taken too, a few at a time: each is answered once and ends.
/// So a probe hears of the member's health, something can be deleted, and everybody else hears that
/// there is no room; left to wait, a healthy member would be restarted by its supervisor.
public final class Crowd {

    /// How many there may be beyond the limit.
    public static final int PLACES_BEYOND = 64;

    /// What a connection takes at least as long as it is open, also one on which a watch waits.
    private static final int BYTES = 13 << 10;

    /// The same with TLS.
    private static final int TLS_BYTES = 96 << 10;

    /// So many there may be however full the heap is.
    private static final int ALWAYS = 64;

    private static final ScopedValue<Place> BEYOND = ScopedValue.newInstance();

    private final int max;
    private final int bytes;
    private final LongSupplier storeBytes;
    private final AtomicInteger open = new AtomicInteger();

    /// @param max how many there may be, without those beyond
    /// @param storeBytes how much memory the store takes now
    public Crowd(int max, boolean tls, LongSupplier storeBytes) {
        this.max = max;
        this.bytes = tls ? TLS_BYTES : BYTES;
        this.storeBytes = storeBytes;
    }

    /// How many there may be now: those and the store share five eighths of the heap.
    private int max() {
        long room = Runtime.getRuntime().maxMemory() / 8 * 5 - storeBytes.getAsLong();
        return (int) Math.min(max, Math.max(ALWAYS, room / bytes));
    }

    /// How many there may be: as many as are allowed, but no more than half of the heap can hold. A
    /// client that is refused is better off than with a member that has died of it.
    public static int limit(int allowed, boolean tls) {
        long fitting = Runtime.getRuntime().maxMemory() / 2 / (tls ? TLS_BYTES : BYTES);
        return (int) Math.min(allowed, fitting);
    }

    /// One more, until it is closed.
    public Place enter() {
        return new Place(open.incrementAndGet(), max());
    }

    /// The limit that the connection of this thread is beyond, or 0 when it is within.
    static int exceeded() {
        return BEYOND.isBound() ? BEYOND.get().max : 0;
    }

    /// A connection's place.
    public final class Place implements AutoCloseable {

        private final boolean isBeyond;
        private final int max;

        private Place(int number, int max) {
            this.isBeyond = number > max;
            this.max = max;
        }

        /// Whether it is beyond the limit.
        public boolean isBeyond() {
            return isBeyond;
        }

        /// Serves the connection, which is beyond the limit: each of its answers is the last one.
        public void during(Serving serving) throws InterruptedException {
            var _ =
                    ScopedValue.where(BEYOND, this)
                            .call(() -> {
                                serving.serve();
                                return true;
                            });
        }

        /// The reason, for the client.
        public String refusal() {
            return Crowd.refusal(max);
        }

        @Override
        public void close() {
            open.decrementAndGet();
        }
    }

    /// What is done for a connection.
    @FunctionalInterface
    public interface Serving {

        /// Does it.
        void serve() throws InterruptedException;
    }

    static String refusal(int max) {
        return "too many connections: "
                + max
                + " are open, the most that http.connections-max and the heap allow; close some,"
                + " use another member, or try again later";
    }
}
