package concord.core.recipe;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Lifetime;
import concord.core.Put;
import concord.core.Store;
import concord.core.WriteOutcome;
import concord.core.facade.StoreFacade;
import concord.core.hold.Stopwatch;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.request.LeaseRequest;
import concord.core.request.QueueServer;
import concord.core.request.QueueServer.Joined;
import concord.core.spi.Arrival;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// A view of a member or a client, whose handler answers more than [Store] asks.
///
/// @param server that handler, if the store is in another process
record OwnStore(StoreFacade view, RecipeRuntime runtime, @Nullable QueueServer server)
        implements RecipeStore {

    /// Chosen lease ids lie above all revisions, and below 2^53, so that JSON keeps them exact.
    private static final long FIRST_LEASE_ID = 1L << 52;

    private static final SecureRandom LEASE_IDS = new SecureRandom();

    @Override
    public Duration timeout() {
        return options().timeout();
    }

    @Override
    public boolean isConnecting() {
        return !view.handler().hasConnected();
    }

    @Override
    public boolean hasEnded() {
        return view.handler().hasEnded();
    }

    @Override
    public boolean tellsItsEnd() {
        return true;
    }

    @Override
    public Handler rights() {
        return view.handler();
    }

    @Override
    public Context options() {
        return view.context();
    }

    @Override
    public Duration updateTimeout() {
        return timeout();
    }

    @Override
    public Store forUpdate(Deadline deadline) {
        return deadline.strict(this);
    }

    /// Joins with one request. A member in this process has applied the put when the call returns,
    /// so the queue can be read there without a barrier; `hold/QueueCopy` says why an old copy is
    /// safe.
    @Override
    public Arrival join(
            Duration ttl,
            LongFunction<Put> ofLease,
            Deadline deadline,
            Consumer<KeptLease> giveUp) {
        long id = LEASE_IDS.nextLong(FIRST_LEASE_ID, 2 * FIRST_LEASE_ID);
        var request = new LeaseRequest.GrantAndPut(Lifetime.checked(ttl), ofLease.apply(id));
        Stopwatch asked = Stopwatch.start(background());
        Context hurried = ((StoreFacade) deadline.lenient(this)).context();
        Joined joined;
        try {
            joined =
                    server != null
                            ? server.join(request, hurried)
                            : new Joined(view.handler().handle(request, hurried).revision());
        } catch (ConcordException e) {
            if (e.outcome() != WriteOutcome.NOT_APPLIED) {
                new Revocation(this, id, ttl).run(Deadline.LEAVE, () -> {});
            }
            throw e;
        }
        RecipeStore reads =
                server != null ? this : RecipeRuntime.of(view.reading(Consistency.EVENTUAL));
        KeptLease lease = new KeptLease(this, id, request.ttl(), asked);
        return new Arrival(reads, request.put().key(), lease, joined);
    }
}
