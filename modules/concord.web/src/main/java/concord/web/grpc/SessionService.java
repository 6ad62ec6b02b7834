package concord.web.grpc;

import concord.core.ConcordException;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.facade.AccessFacade;
import concord.core.facade.StoreFacade;
import concord.core.request.Futures;
import concord.core.request.KeyRequest;
import concord.core.request.ProtocolRequest;
import concord.core.request.Receipt;
import concord.core.request.Ticket;
import concord.core.spi.Arrival;
import concord.core.spi.TraceContext;
import concord.proto.StatedOutcome;
import concord.proto.Tickets;
import concord.proto.Transactions;
import concord.proto.v1.OpenSessionRequest;
import concord.proto.v1.OpenSessionResponse;
import concord.proto.v1.PipelineRequest;
import concord.proto.v1.PipelineResponse;
import concord.proto.v1.SessionGrpc;
import concord.web.grpc.wire.Call;
import concord.web.grpc.wire.Method;
import concord.web.grpc.wire.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Opens the sessions of clients, and runs their pipelined writes (ADR 42).
final class SessionService {

    /// A response is sent once its results have this size.
    private static final int RESPONSE_BYTES = 64 << 10;

    /// A write that has been proposed.
    private record Begun(Txn txn, Receipt receipt, CompletableFuture<TxnResult> result) {}

    private final CallResolver resolver;

    SessionService(CallResolver resolver) {
        this.resolver = resolver;
    }

    List<Method<?, ?>> methods() {
        return List.of(
                Method.single(SessionGrpc.getOpenMethod(), this::open),
                Method.streamed(
                        SessionGrpc.getPipelineMethod(),
                        Method.StallLimit.A_MINUTE,
                        this::pipeline));
    }

    private OpenSessionResponse open(Call call, OpenSessionRequest request) {
        AccessFacade access = resolver.access(call, call.arrival(), null);
        long id =
                access.handler()
                        .handle(
                                new ProtocolRequest.OpenSession(request.getPrevious()),
                                call.remaining()
                                        .map(access.context()::timeout)
                                        .orElse(access.context()));
        return OpenSessionResponse.newBuilder().setId(id).build();
    }

    /// Proposes the writes up to the first that this member refuses. That refusal ends the call,
    /// but only after the answers to the writes before it.
    private void pipeline(
            Call call, PipelineRequest request, Consumer<PipelineResponse> responses) {
        Receipt first = call.receipt();
        if (first == null) {
            throw new ConcordException.InvalidRequest(
                    "a pipeline needs the metadata " + Tickets.KEY + "; open a session first");
        }
        List<Begun> begun = new ArrayList<>();
        @Nullable RuntimeException refusal = null;
        try {
            Ticket ticket = first.ticket();
            for (PipelineRequest.Write write : request.getWritesList()) {
                begun.add(begin(call, write, new Receipt(ticket)));
                ticket = ticket.next();
            }
        } catch (RuntimeException e) {
            refusal = e;
        }
        answer(call, begun, responses);
        if (refusal != null) {
            throw refusal;
        }
    }

    private Begun begin(Call call, PipelineRequest.Write write, Receipt receipt) {
        KeyRequest.Execute execute = Transactions.request(write.getTxn());
        Arrival arrival = call.arrival();
        if (write.hasTraceparent()) {
            TraceContext own =
                    TraceContext.of(Optional.of(write.getTraceparent()), Optional.empty());
            arrival = new Arrival(arrival.entrance(), arrival.remote(), own);
        }
        var store = (StoreFacade) CallResolver.store(call, resolver.access(call, arrival, receipt));
        return new Begun(execute.txn(), receipt, store.handler().begin(execute, store.context()));
    }

    /// Sends the answers up to the first that is not final, and fails the call with that one.
    private static void answer(Call call, List<Begun> writes, Consumer<PipelineResponse> to) {
        var response = PipelineResponse.newBuilder();
        long bytes = 0;
        for (Begun write : writes) {
            try {
                TxnResult result = write.result.join();
                bytes += result.bytes();
                call.holdWritten(bytes);
                response.addAnswersBuilder().setResult(Transactions.message(write.txn, result));
            } catch (CompletionException e) {
                if (!(Futures.cause(e) instanceof ConcordException failure)) {
                    throw e;
                }
                if (!Refusal.isFinal(failure, write.receipt)) {
                    send(response, to);
                    throw Refusal.toThrow(failure, write.receipt);
                }
                response.addAnswersBuilder().setFailure(message(failure));
            }
            if (bytes >= RESPONSE_BYTES) {
                send(response, to);
                bytes = 0;
            }
        }
        send(response, to);
    }

    private static void send(PipelineResponse.Builder response, Consumer<PipelineResponse> to) {
        if (response.getAnswersCount() > 0) {
            to.accept(response.build());
            response.clear();
        }
    }

    private static PipelineResponse.Failure message(ConcordException failure) {
        return PipelineResponse.Failure.newBuilder()
                .setCode(failure.code().name())
                .setMessage(Refusal.of(failure).message())
                .setOutcome(failure.outcome().name())
                .setReasonBytes(StatedOutcome.reasonBytes(failure).orElse(0))
                .setOldestRevision(
                        failure instanceof ConcordException.Compacted it ? it.oldestRevision() : 0)
                .build();
    }
}
