package concord.web.grpc;

import concord.core.Concord;
import concord.core.auth.Access;
import concord.web.grpc.wire.HelidonService;
import concord.web.spi.GrpcServiceProvider;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.List;

/// Creates the services that the application adds, and admits their callers like Concord's own.
final class ApplicationServices {

    private static final Context.Key<Access> CALLER = Context.key("concord.caller");

    private ApplicationServices() {}

    static List<HelidonService> of(Concord concord, Iterable<GrpcServiceProvider> providers) {
        CallResolver resolver = new CallResolver(concord);
        List<HelidonService> services = new ArrayList<>();
        for (GrpcServiceProvider provider : providers) {
            services.add(
                    HelidonService.guarded(
                            provider.create(concord, ApplicationServices::caller),
                            call -> Context.ROOT.withValue(CALLER, resolver.access(call))));
        }
        return services;
    }

    private static Access caller() {
        Access caller = CALLER.get();
        if (caller == null) {
            throw new IllegalStateException(
                    "this thread serves no gRPC call; ask for the caller in the service's method,"
                            + " and pass the result to other threads");
        }
        return caller;
    }
}
