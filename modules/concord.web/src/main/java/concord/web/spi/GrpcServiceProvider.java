package concord.web.spi;

import concord.core.Concord;
import concord.core.auth.Access;
import io.helidon.webserver.grpc.GrpcService;
import java.util.function.Supplier;

/// A service provider for a gRPC service of the application, which [Concord#serve()] serves on
/// `http.port` alongside Concord's own.
///
/// The port's TLS and limits apply. With `auth.enabled`, a call without a valid token is refused
/// before it reaches the service.
@FunctionalInterface
public interface GrpcServiceProvider {

    /// Creates the service, once for each member that is served.
    ///
    /// @param concord the member, with all rights
    /// @param caller returns the member with the rights of the current call's token. Ask it in a
    ///   method of the service or of its request observer; the result is valid on any thread.
    GrpcService create(Concord concord, Supplier<Access> caller);
}
