package concord.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Ties a client to the first cluster that tells its id. Each later call names that id, and the
/// servers of another cluster refuse it. A recovered cluster is no exception: the old one may still
/// be alive.
final class ClusterPin implements ClientInterceptor {

    private static final Metadata.Key<String> ID =
            Metadata.Key.of("concord-cluster-id", Metadata.ASCII_STRING_MARSHALLER);

    private static final String ANY = "any";

    private final AtomicReference<String> id = new AtomicReference<>(ANY);

    /// Whether a server of another cluster has refused the call.
    static boolean isForeign(StatusRuntimeException failure) {
        @Nullable Metadata trailers = failure.getTrailers();
        return trailers != null && trailers.containsKey(ID);
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> answers, Metadata headers) {
                String named = id.get();
                headers.put(ID, named);
                super.start(named.equals(ANY) ? learning(answers) : answers, headers);
            }
        };
    }

    private <R> ClientCall.Listener<R> learning(ClientCall.Listener<R> answers) {
        return new SimpleForwardingClientCallListener<>(answers) {
            @Override
            public void onHeaders(Metadata headers) {
                @Nullable String told = headers.get(ID);
                if (told != null && !id.compareAndSet(ANY, told) && !told.equals(id.get())) {
                    // gRPC cancels the call and drops its messages.
                    throw new IllegalStateException(
                            "the client's first calls have reached two clusters, "
                                    + id.get()
                                    + " and "
                                    + told
                                    + "; correct its endpoints");
                }
                super.onHeaders(headers);
            }
        };
    }
}
