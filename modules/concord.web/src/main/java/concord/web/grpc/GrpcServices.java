package concord.web.grpc;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import concord.core.Concord;
import concord.proto.v1.AuthProto;
import concord.proto.v1.BackupProto;
import concord.proto.v1.ClusterProto;
import concord.proto.v1.IndexProto;
import concord.proto.v1.KvProto;
import concord.proto.v1.LeaseProto;
import concord.proto.v1.QueryProto;
import concord.proto.v1.WatchProto;
import concord.web.grpc.wire.Method;
import concord.web.http.ConnectionLimiter;
import io.grpc.health.v1.HealthProto;
import io.grpc.reflection.v1.ServerReflectionProto;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Assembles the methods of all gRPC services.
public final class GrpcServices {

    private static final List<FileDescriptor> FILES =
            List.of(
                    KvProto.getDescriptor(),
                    QueryProto.getDescriptor(),
                    IndexProto.getDescriptor(),
                    WatchProto.getDescriptor(),
                    LeaseProto.getDescriptor(),
                    ClusterProto.getDescriptor(),
                    AuthProto.getDescriptor(),
                    BackupProto.getDescriptor(),
                    HealthProto.getDescriptor(),
                    ServerReflectionProto.getDescriptor());

    /// The idle time before a watch sends a progress message. It is shorter than the history
    /// retention, so a disconnected watch can resume.
    private static final Duration QUIET = Duration.ofSeconds(10);

    /// The maximum number of watches. An idle watch uses as much memory as a connection, and
    /// watches get half of the connections' budget.
    private static final int WATCHES_MAX = ConnectionLimiter.limit(Integer.MAX_VALUE, false) / 2;

    private GrpcServices() {}

    /// Returns the health service alone, for another listener.
    public static List<Method<?, ?>> health(Concord concord) {
        return new HealthService(concord, Set.of()).methods();
    }

    /// Returns the methods of all services for a member.
    public static List<Method<?, ?>> methods(Concord concord) {
        return methods(concord, QUIET, WATCHES_MAX);
    }

    /// Returns the methods, with a custom watch progress interval.
    public static List<Method<?, ?>> methods(Concord concord, Duration quiet) {
        return methods(concord, quiet, WATCHES_MAX);
    }

    /// Returns the methods, with a custom watch progress interval and watch limit.
    public static List<Method<?, ?>> methods(Concord concord, Duration quiet, int watchesMax) {
        Members members = new Members(concord);
        var names =
                FILES.stream()
                        .flatMap(file -> file.getServices().stream())
                        .map(ServiceDescriptor::getFullName)
                        .collect(Collectors.toSet());
        return Stream.of(
                        new KvService(members).methods(),
                        new QueryService(members).methods(),
                        new IndexService(members).methods(),
                        new WatchService(members, quiet, watchesMax).methods(),
                        new LeaseService(members).methods(),
                        new ClusterService(members).methods(),
                        new AuthService(members).methods(),
                        new BackupService(members).methods(),
                        new HealthService(concord, names).methods(),
                        new ReflectionService(FILES).methods())
                .flatMap(List::stream)
                .toList();
    }
}
