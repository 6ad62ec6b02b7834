package concord.spring;

import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// `concord.operations`: a timer for each operation and result.
final class Timers implements OperationListener {

    private record Ended(OperationKind kind, String result) {}

    private final MeterRegistry meters;
    private final Map<Ended, Timer> timers = new ConcurrentHashMap<>();

    Timers(MeterRegistry meters) {
        this.meters = meters;
    }

    @Override
    public Observation begin(OperationCall call) {
        return end ->
                timers.computeIfAbsent(new Ended(call.kind(), end.result()), this::timer)
                        .record(end.durationNanos(), TimeUnit.NANOSECONDS);
    }

    private Timer timer(Ended ended) {
        return Timer.builder("concord.operations")
                .description("Operations on the store.")
                .tag("operation", ended.kind.toString())
                .tag("result", ended.result)
                .register(meters);
    }
}
