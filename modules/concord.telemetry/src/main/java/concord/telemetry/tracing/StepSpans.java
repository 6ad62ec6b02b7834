package concord.telemetry.tracing;

import concord.core.spi.Event;
import concord.opentelemetry.api.common.AttributeKey;
import concord.opentelemetry.api.trace.Span;
import concord.opentelemetry.api.trace.SpanBuilder;
import concord.opentelemetry.api.trace.StatusCode;
import concord.opentelemetry.api.trace.Tracer;
import java.time.InstantSource;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Creates a span for each engine step after the step has finished.
record StepSpans(Tracer tracer) {

    private static final AttributeKey<String> NODE = AttributeKey.stringKey("concord.node");
    private static final AttributeKey<Long> INDEX = AttributeKey.longKey("concord.log.index");
    private static final EpochOffset EPOCH =
            new EpochOffset(InstantSource.system(), System::nanoTime);

    void on(Event.Traced step) {
        long offset = EPOCH.nanos();
        SpanBuilder builder =
                tracer.spanBuilder(step.step().name().toLowerCase(Locale.ROOT))
                        .setParent(Contexts.parent(step.trace()))
                        .setStartTimestamp(offset + step.startNanos(), TimeUnit.NANOSECONDS)
                        .setAttribute(NODE, step.node());
        if (step.index() > 0) {
            builder.setAttribute(INDEX, step.index());
        }
        Span span = builder.startSpan();
        if (!step.passed()) {
            span.setStatus(StatusCode.ERROR);
        }
        span.end(offset + step.endNanos(), TimeUnit.NANOSECONDS);
    }
}
