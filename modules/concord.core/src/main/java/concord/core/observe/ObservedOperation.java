package concord.core.observe;

import static java.lang.System.Logger.Level.WARNING;

import concord.core.CountedPage;
import concord.core.Deleted;
import concord.core.DeletedRange;
import concord.core.ErrorCode;
import concord.core.Got;
import concord.core.Lease;
import concord.core.Mutation;
import concord.core.Outcome;
import concord.core.Page;
import concord.core.Restored;
import concord.core.Result;
import concord.core.TxnResult;
import concord.core.auth.IssuedToken;
import concord.core.log.QueuedLogger;
import concord.core.request.Auditor.Witness;
import concord.core.request.Changed;
import concord.core.request.Context;
import concord.core.request.Footprint;
import concord.core.request.KeyRequest;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationEnd;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationObserver.Observation;
import concord.core.spi.TraceContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A running operation and its observers.
///
/// The thread that begins the operation adds the observers, before any thread can end it.
final class ObservedOperation {

    private static final Observation[] NO_MORE = {};

    private final OperationKind kind;
    private final boolean isNamed;
    private final long start = System.nanoTime();
    private TraceContext trace;

    /// The context that an observer assigned. Only this one is propagated, so there is no cost
    /// without tracing.
    private TraceContext given = TraceContext.NONE;

    /// The usual single observation, kept without an array.
    private Observation first = Observation.NONE;

    private Observation[] more = NO_MORE;

    private @Nullable Witness witness;

    ObservedOperation(OperationCall call) {
        this.kind = call.kind();
        this.isNamed = call.subject().name().isPresent();
        this.trace = call.arrival().within();
    }

    void add(Observation observation) {
        if (observation.equals(Observation.NONE)) {
            return;
        }
        if (observation.trace().isPresent()) {
            given = observation.trace();
            trace = given;
        }
        if (observation instanceof Witness recording) {
            witness = recording;
        }
        if (first.equals(Observation.NONE)) {
            first = observation;
        } else {
            Observation[] longer = Arrays.copyOf(more, more.length + 1);
            longer[more.length] = observation;
            more = longer;
        }
    }

    /// Whether an observer waits for its end. Tracing waits only for sampled operations.
    boolean isObserved() {
        return !first.equals(Observation.NONE);
    }

    /// The trace context of its work.
    TraceContext trace() {
        return given;
    }

    /// Whether its answer waits for the audit trail.
    boolean isWitnessed() {
        return witness != null;
    }

    /// Does its work.
    <T> T during(Context context, Function<Context, T> work) {
        Witness told = witness;
        Context witnessed =
                told == null ? context : context.witnessed(made -> told.applied(made, end(made)));
        return given.during(() -> work.apply(witnessed));
    }

    private OperationEnd end(Footprint made) {
        return new OperationEnd(
                Optional.empty(),
                made.revision(),
                Optional.empty(),
                OptionalLong.empty(),
                System.nanoTime() - start,
                trace);
    }

    /// It has failed.
    void failed(ErrorCode code) {
        end(Optional.of(code), 0, Optional.empty());
    }

    /// It has an answer, which may be that it took no effect.
    ///
    /// @throws concord.core.ConcordException if it has succeeded, and must be on record, but is not
    void answered(Object answer) {
        switch (answer) {
            // Deleting an absent key succeeds.
            case Deleted deleted when deleted.outcome() == Outcome.NOT_FOUND ->
                    end(Optional.empty(), deleted.revision());
            case Mutation.Effect effect -> end(failure(effect.outcome()), effect.revision());
            case DeletedRange(long count, long revision, var previous) ->
                    end(Optional.empty(), revision, Optional.empty(), OptionalLong.of(count));
            case TxnResult txnResult when kind.nature() == OperationKind.Nature.READ ->
                    end(Optional.empty(), 0);
            case TxnResult result when kind != OperationKind.KV_TXN ->
                    answered(result.results().getFirst());
            case TxnResult result -> end(Optional.empty(), result.revision());
            case List<?> results -> end(Optional.empty(), revision(results));
            case Changed(long count, long revision) when kind == OperationKind.QUERY_DELETE ->
                    end(Optional.empty(), revision, Optional.empty(), OptionalLong.of(count));
            case Changed changed -> end(Optional.empty(), changed.revision());
            case KeyRequest.Compacted compacted -> end(Optional.empty(), compacted.revision());
            // An id that the store assigns is the revision of the grant.
            case Lease lease when kind == OperationKind.LEASE_GRANT && !isNamed ->
                    end(Optional.empty(), lease.id(), Optional.of(Long.toString(lease.id())));
            case Restored restored -> end(Optional.empty(), restored.revision());
            case IssuedToken issued -> end(Optional.empty(), 0, Optional.of(issued.token().id()));
            default -> end(Optional.empty(), 0); // a read, or what makes no revision
        }
    }

    /// The revision of a bulk: the highest, because a write without effect reports the previous
    /// one.
    private static long revision(List<?> results) {
        long newest = 0;
        for (Object result : results) {
            long revision =
                    switch (result instanceof Result known ? known : null) {
                        case Mutation.Effect effect -> effect.revision();
                        case DeletedRange deleted -> deleted.revision();
                        case TxnResult nested -> nested.revision();
                        case Got got -> 0;
                        case Page page -> 0;
                        case CountedPage countedPage -> 0;
                        case null -> 0; // another kind of list
                    };
            newest = Math.max(newest, revision);
        }
        return newest;
    }

    private static Optional<ErrorCode> failure(Outcome outcome) {
        return switch (outcome) {
            case DONE -> Optional.empty();
            case NOT_FOUND -> Optional.of(ErrorCode.NOT_FOUND);
            case CONDITION_FAILED -> Optional.of(ErrorCode.CONDITION_FAILED);
        };
    }

    private void end(Optional<ErrorCode> failure, long revision) {
        end(failure, revision, Optional.empty());
    }

    private void end(Optional<ErrorCode> failure, long revision, Optional<String> made) {
        end(failure, revision, made, OptionalLong.empty());
    }

    private void end(
            Optional<ErrorCode> failure, long revision, Optional<String> made, OptionalLong keys) {
        var end = new OperationEnd(failure, revision, made, keys, System.nanoTime() - start, trace);
        tell(first, end);
        for (Observation observation : more) {
            tell(observation, end);
        }
        if (witness != null && failure.isEmpty()) {
            witness.awaitRecord();
        }
    }

    /// The operation has had its effect, so an observer's failure must not keep it from its caller.
    private static void tell(Observation observation, OperationEnd end) {
        try {
            observation.ended(end);
        } catch (Throwable e) {
            QueuedLogger.named("concord").log(WARNING, "An observer has failed.", e);
        }
    }
}
