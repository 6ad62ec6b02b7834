package concord.telemetry.metrics;

import concord.core.spi.Arrival.Entrance;
import concord.core.spi.RequestObserver;
import io.prometheus.client.Collector.MetricFamilySamples;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts requests by route.
final class RequestMetrics implements RequestObserver {

    private record Labels(String method, String route, String status) {}

    /// The calls of one gRPC method.
    static final class Calls implements Observation {
        final LongAdder started = new LongAdder();
        final Map<String, LongAdder> byStatus = new ConcurrentHashMap<>();

        @Override
        public void ended(String status) {
            byStatus.computeIfAbsent(status, first -> new LongAdder()).increment();
        }
    }

    private final Map<Labels, LongAdder> answered = new ConcurrentHashMap<>();
    private final Map<String, Calls> calls = new ConcurrentHashMap<>();

    /// The gRPC calls by route.
    Map<String, Calls> calls() {
        return calls;
    }

    @Override
    public Observation begin(Request request) {
        if (request.entrance() == Entrance.GRPC) {
            Calls method = calls.computeIfAbsent(request.route(), first -> new Calls());
            method.started.increment();
            return method;
        }
        return status ->
                answered.computeIfAbsent(
                                new Labels(request.method(), request.route(), status),
                                labels -> new LongAdder())
                        .increment();
    }

    List<MetricFamilySamples> collect() {
        Family http =
                Family.counter(
                        "concord_http_requests_total",
                        "Completed HTTP requests; the route is empty if none matched.",
                        "method",
                        "route",
                        "status");
        Family grpc =
                Family.counter(
                        "concord_grpc_requests_total",
                        "Completed gRPC calls; the method is empty if it is unknown.",
                        "method",
                        "status");
        answered.forEach(
                (what, count) -> http.add(count.sum(), what.method(), what.route(), what.status()));
        calls.forEach((route, method) ->
                method.byStatus.forEach((status, count) -> grpc.add(count.sum(), route, status)));
        return List.of(http.done(), grpc.done());
    }
}
