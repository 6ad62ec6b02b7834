package concord.core.observe;

import concord.core.BackupDownload;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.ErrorCode;
import concord.core.WriteOutcome;
import concord.core.auth.Token;
import concord.core.request.Auditor;
import concord.core.request.Context;
import concord.core.request.Futures;
import concord.core.spi.Arrival;
import concord.core.spi.Observer;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationKind.Nature;
import concord.core.spi.OperationObserver;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The observers of operations, called in the given order.
public final class Operations {

    /// A bit each.
    private static final int OBSERVERS_MAX = 31;

    /// The observers of each kind, by ordinal. Every read looks them up.
    private final OperationObserver[][] hearing;

    private final List<OperationObserver> all;
    private final Optional<Token> token;

    @SuppressWarnings("EnumOrdinal") // a map costs more than there is to spend on a read
    private Operations(List<OperationObserver> observers) {
        hearing = new OperationObserver[OperationKind.values().length][];
        all = observers;
        token = Optional.empty();
        for (OperationKind kind : OperationKind.values()) {
            hearing[kind.ordinal()] =
                    observers.stream()
                            .filter(observer -> observer.hears(kind))
                            .toArray(OperationObserver[]::new);
        }
    }

    private Operations(Operations same, Optional<Token> token) {
        this.hearing = same.hearing;
        this.all = same.all;
        this.token = token;
    }

    /// The same observers, for the calls with a token.
    public Operations calledWith(Optional<Token> caller) {
        return new Operations(this, caller);
    }

    /// The id of the caller's token, if any.
    Optional<String> tokenId() {
        return token.map(Token::id);
    }

    @SuppressWarnings("EnumOrdinal") // as above
    private OperationObserver[] hearing(OperationKind kind) {
        return hearing[kind.ordinal()];
    }

    /// Selects the observers of operations; empty if there are none.
    public static Optional<Operations> of(List<Observer> observers) {
        List<OperationObserver> seeing =
                observers.stream().flatMap(observer -> observer.operations().stream()).toList();
        if (seeing.size() > OBSERVERS_MAX) {
            throw new IllegalArgumentException(
                    "more than " + OBSERVERS_MAX + " observers want to see operations");
        }
        return seeing.isEmpty() ? Optional.empty() : Optional.of(new Operations(seeing));
    }

    /// Which observers want to see an operation that is about to begin, a bit each; 0 for none.
    int wanting(OperationKind kind, @Nullable Consistency level, Arrival arrival) {
        OperationObserver[] observers = hearing(kind);
        if (level == null || kind.nature() != Nature.READ) {
            return (1 << observers.length) - 1;
        }
        int wanting = 0;
        for (int i = 0; i < observers.length; i++) {
            if (observers[i].wants(kind, level, arrival)) {
                wanting |= 1 << i;
            }
        }
        return wanting;
    }

    /// Reports the end of a read to the observers that skipped it.
    void passed(
            int wanting, OperationKind kind, @Nullable Consistency level, Optional<ErrorCode> why) {
        if (level == null) {
            return;
        }
        OperationObserver[] observers = hearing(kind);
        for (int i = 0; i < observers.length; i++) {
            if ((wanting & 1 << i) == 0) {
                observers[i].passed(kind, level, why);
            }
        }
    }

    /// Reports a denied read to the observers that skipped it: denials matter even where reads do
    /// not.
    void denied(int wanting, OperationCall call, ErrorCode why) {
        List<OperationObserver> hearing = Arrays.asList(hearing(call.kind()));
        for (OperationObserver observer : all) {
            int bit = hearing.indexOf(observer);
            if (bit >= 0 && (wanting & 1 << bit) != 0) {
                continue;
            }
            if (observer instanceof Auditor auditor) {
                auditor.denied(call, token.map(Token::name), why);
            } else {
                observer.denied(call, why);
            }
        }
    }

    /// Runs an operation under observation.
    <T> T observed(
            int wanting, OperationCall call, Context context, Function<Context, T> operation) {
        ObservedOperation seen = begin(wanting, call);
        T answer;
        try {
            answer = seen.during(context, operation);
        } catch (Throwable e) {
            seen.failed(code(e));
            throw e;
        }
        try {
            seen.answered(answer);
        } catch (ConcordException e) {
            if (answer instanceof BackupDownload unclaimed) {
                unclaimed.close();
            }
            throw e;
        }
        return answer;
    }

    /// Starts an asynchronous operation. Its future completes after the observers are notified.
    ///
    /// @param callbacks runs the completions of the store's futures in order
    <T> CompletableFuture<T> pipelined(
            int wanting,
            OperationCall call,
            Context context,
            Executor callbacks,
            Function<Context, CompletableFuture<T>> operation) {
        ObservedOperation seen = begin(wanting, call);
        if (!seen.isObserved()) {
            return operation.apply(context);
        }
        CompletableFuture<T> told = new CompletableFuture<>();
        CompletableFuture<T> answer;
        try {
            answer = seen.during(context.until(told::isDone), operation);
        } catch (Throwable e) {
            seen.failed(code(e));
            throw e;
        }
        Executor ending = seen.isWitnessed() ? mayWait(context, callbacks) : Runnable::run;
        var _ =
                answer.whenCompleteAsync(
                        (value, thrown) -> {
                            if (thrown == null) {
                                try {
                                    seen.answered(value);
                                    told.complete(value);
                                } catch (ConcordException e) {
                                    told.completeExceptionally(e);
                                }
                            } else {
                                Throwable cause = Futures.cause(thrown);
                                seen.failed(code(cause));
                                told.completeExceptionally(cause);
                            }
                        },
                        ending);
        return told;
    }

    /// Chooses the thread that waits for the audit line of an asynchronous write. That is neither
    /// the engine's, which answers the writes of a session, nor the caller's, which finds a quick
    /// write already answered.
    private static Executor mayWait(Context context, Executor callbacks) {
        if (context.receipt() != null) {
            return Thread::startVirtualThread;
        }
        Thread caller = Thread.currentThread();
        return ending -> {
            if (caller.equals(Thread.currentThread())) {
                callbacks.execute(ending);
            } else {
                ending.run();
            }
        };
    }

    /// Starts an operation that the caller ends. If one observer vetoes it, the others still see it
    /// start and fail, so the refusal is counted.
    ObservedOperation begin(int wanting, OperationCall call) {
        ObservedOperation seen = new ObservedOperation(call);
        Throwable refusal = begin(wanting, call, seen);
        if (refusal != null) {
            seen.failed(code(refusal));
            throw unchecked(refusal);
        }
        return seen;
    }

    /// @return the first veto, or null
    private @Nullable Throwable begin(int wanting, OperationCall call, ObservedOperation seen) {
        OperationObserver[] observers = hearing(call.kind());
        Throwable refusal = null;
        for (int i = 0; i < observers.length; i++) {
            if ((wanting & 1 << i) != 0) {
                try {
                    seen.add(
                            observers[i] instanceof Auditor auditor
                                    ? auditor.begin(call, token.map(Token::name))
                                    : observers[i].begin(call));
                } catch (Throwable e) {
                    refusal = refusal == null ? e : refusal;
                }
            }
        }
        return refusal;
    }

    private static RuntimeException unchecked(Throwable e) {
        if (e instanceof Error error) {
            throw error;
        }
        return e instanceof RuntimeException unchecked
                ? unchecked
                : new ConcordException.Internal("an observer of operations has failed", e)
                        .withOutcome(WriteOutcome.NOT_APPLIED);
    }

    /// Reports an operation that was refused before it started. Vetoes are ignored.
    void refused(OperationCall call, ConcordException why) {
        ObservedOperation seen = new ObservedOperation(call);
        begin(wanting(call.kind(), null, call.arrival()), call, seen);
        seen.failed(why.code());
    }

    static ErrorCode code(Throwable e) {
        return e instanceof ConcordException failure ? failure.code() : ErrorCode.INTERNAL;
    }
}
