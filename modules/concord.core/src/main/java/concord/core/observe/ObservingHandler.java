package concord.core.observe;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.ErrorCode;
import concord.core.Key;
import concord.core.request.Attachments;
import concord.core.request.Context;
import concord.core.request.Futures;
import concord.core.request.Handler;
import concord.core.request.KeyRequest;
import concord.core.request.LeaseRequest;
import concord.core.request.Request;
import concord.core.spi.Arrival;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationKind.Nature;
import concord.core.spi.Subject;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reports each request to the observers. It runs before authorisation, so refusals are reported
/// too.
///
/// @param next the next handler
/// @param operations the observers of operations, with the caller's token
/// @param arrival the caller's protocol and address
/// @param callbacks runs the completions of the store's futures in order
public record ObservingHandler(
        Handler next, Operations operations, Arrival arrival, Executor callbacks)
        implements Handler {

    /// Reports a rejected login.
    public static void refused(Operations operations, Arrival arrival, ConcordException why) {
        operations.refused(
                new OperationCall(
                        OperationKind.AUTH_LOGIN,
                        Optional.empty(),
                        Subject.NONE,
                        arrival,
                        operations.tokenId()),
                why);
    }

    @Override
    public <R> R handle(Request<R> request, Context context) {
        @Nullable OperationKind kind = RequestLabels.kind(request);
        if (kind == null) {
            return next.handle(request, context);
        }
        @Nullable Consistency level = level(kind, context);
        int wanting = operations.wanting(kind, level, arrival);
        R answer;
        try {
            answer =
                    wanting == 0
                            ? pass(request, context)
                            : observed(wanting, call(kind, level, request), request, context);
        } catch (Throwable e) {
            failed(wanting, kind, level, request, e);
            throw e;
        }
        if (!(request instanceof Request.Streamed) || wanting == 0) {
            operations.passed(wanting, kind, level, Optional.empty());
        }
        return answer;
    }

    /// Passes a request on. One that is reported as a put and also grants a lease is reported as a
    /// grant too.
    private <R> R pass(Request<R> request, Context context) {
        if (request instanceof LeaseRequest.GrantAndPut both) {
            int wanting = operations.wanting(OperationKind.LEASE_GRANT, null, arrival);
            if (wanting != 0) {
                OperationCall grant = call(OperationKind.LEASE_GRANT, null, both.grant());
                // The command is witnessed once, as the put.
                return operations.observed(
                        wanting, grant, context, _ -> next.handle(request, context));
            }
        }
        return next.handle(request, context);
    }

    @Override
    public Attachments attachments() {
        return next.attachments();
    }

    @Override
    public Handler unobserved() {
        return next;
    }

    @Override
    public boolean hasEnded() {
        return next.hasEnded();
    }

    /// The consistency of a read; null for a write.
    private static @Nullable Consistency level(OperationKind kind, Context context) {
        return kind.nature() == Nature.READ ? context.consistency() : null;
    }

    @SuppressWarnings("unchecked") // the answer of a streamed request is a stream of entries
    private <R> R observed(int wanting, OperationCall call, Request<R> request, Context context) {
        if (!(request instanceof Request.Streamed streamed)) {
            return operations.observed(wanting, call, context, it -> pass(request, it));
        }
        ObservedOperation operation = operations.begin(wanting, call);
        try {
            Stream<Entry> entries = operation.trace().during(() -> next.handle(streamed, context));
            return (R) ObservedEntries.of(entries, operation);
        } catch (Throwable e) {
            operation.failed(Operations.code(e));
            throw e;
        }
    }

    @Override
    public Optional<Entry> read(Key key, Context context) {
        // The same as handle, without its allocations, which cost more than the read.
        Consistency level = context.consistency();
        int wanting = operations.wanting(OperationKind.KV_GET, level, arrival);
        Optional<Entry> found;
        try {
            found = wanting == 0 ? next.read(key, context) : observed(wanting, key, context);
        } catch (Throwable e) {
            failed(wanting, OperationKind.KV_GET, level, new KeyRequest.Read(key), e);
            throw e;
        }
        operations.passed(wanting, OperationKind.KV_GET, level, Optional.empty());
        return found;
    }

    private Optional<Entry> observed(int wanting, Key key, Context context) {
        var request = new KeyRequest.Read(key);
        return operations.observed(
                wanting,
                call(OperationKind.KV_GET, context.consistency(), request),
                context,
                it -> next.read(key, it));
    }

    @Override
    public <R> CompletableFuture<R> begin(Request.Pipelined<R> request, Context context) {
        @Nullable OperationKind kind = RequestLabels.kind(request);
        if (kind == null) {
            return next.begin(request, context);
        }
        @Nullable Consistency level = level(kind, context);
        int wanting = operations.wanting(kind, level, arrival);
        CompletableFuture<R> answer;
        try {
            answer =
                    wanting == 0
                            ? next.begin(request, context)
                            : operations.pipelined(
                                    wanting,
                                    call(kind, level, request),
                                    context,
                                    callbacks,
                                    it -> next.begin(request, it));
        } catch (Throwable e) {
            failed(wanting, kind, level, request, e);
            throw e;
        }
        if (level != null) {
            var _ =
                    answer.whenComplete((ignored, thrown) -> {
                        if (thrown == null) {
                            operations.passed(wanting, kind, level, Optional.empty());
                        } else {
                            failed(wanting, kind, level, request, Futures.cause(thrown));
                        }
                    });
        }
        return answer;
    }

    /// Reports a failed read to the observers that reads are not reported to.
    private void failed(
            int wanting,
            OperationKind kind,
            @Nullable Consistency level,
            Request<?> request,
            Throwable thrown) {
        if (level == null) {
            return;
        }
        ErrorCode why = Operations.code(thrown);
        operations.passed(wanting, kind, level, Optional.of(why));
        if (why == ErrorCode.FORBIDDEN || why == ErrorCode.UNAUTHORIZED) {
            operations.denied(wanting, call(kind, level, request), why);
        }
    }

    private OperationCall call(
            OperationKind kind, @Nullable Consistency level, Request<?> request) {
        return new OperationCall(
                kind,
                Optional.ofNullable(level),
                RequestLabels.subject(request),
                arrival,
                operations.tokenId());
    }
}
