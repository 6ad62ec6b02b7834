package concord.telemetry.tracing;

import concord.core.Consistency;
import concord.core.ErrorCode;
import concord.core.Key;
import concord.core.auth.Secrets;
import concord.core.spi.Arrival;
import concord.core.spi.Arrival.Entrance;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationEnd;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationKind.Nature;
import concord.core.spi.OperationObserver;
import concord.core.spi.TraceContext;
import concord.opentelemetry.api.common.AttributeKey;
import concord.opentelemetry.api.trace.Span;
import concord.opentelemetry.api.trace.SpanBuilder;
import concord.opentelemetry.api.trace.StatusCode;
import concord.opentelemetry.api.trace.Tracer;
import java.util.HexFormat;

/// Creates operation spans that follow the OpenTelemetry database conventions. An operation
/// inherits the sampling decision of its request, or of the embedding application's trace. Outside
/// a trace, a write may start one; a read never does, because a span costs many times as much as
/// the read.
///
/// @param sampler samples writes outside a trace
/// @param cluster the cluster name
/// @param keys whether spans include keys
record OperationSpans(Tracer tracer, RatioSampler sampler, String cluster, boolean keys)
        implements OperationObserver {

    private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("db.system.name");
    private static final AttributeKey<String> NAMESPACE = AttributeKey.stringKey("db.namespace");
    private static final AttributeKey<String> OPERATION =
            AttributeKey.stringKey("db.operation.name");
    private static final AttributeKey<Long> BATCH = AttributeKey.longKey("db.operation.batch.size");
    private static final AttributeKey<String> KEY = AttributeKey.stringKey("concord.key");
    private static final AttributeKey<String> CONSISTENCY =
            AttributeKey.stringKey("concord.consistency");
    private static final AttributeKey<String> RESULT = AttributeKey.stringKey("concord.result");
    private static final AttributeKey<Long> REVISION = AttributeKey.longKey("concord.revision");

    @Override
    public boolean hears(OperationKind kind) {
        return true;
    }

    @Override
    public boolean wants(OperationKind kind, Consistency level, Arrival arrival) {
        return arrival.within().isSampled();
    }

    @Override
    public Observation begin(OperationCall call) {
        TraceContext parent = call.arrival().within();
        if (!parent.isSampled() && !begins(call, parent)) {
            return Observation.NONE;
        }
        String name = call.kind().toString();
        SpanBuilder builder =
                tracer.spanBuilder(name)
                        .setParent(Contexts.parent(parent))
                        .setAttribute(SYSTEM, "concord")
                        .setAttribute(NAMESPACE, cluster)
                        .setAttribute(OPERATION, name);
        call.consistency().ifPresent(level -> builder.setAttribute(CONSISTENCY, level.toString()));
        if (call.subject().keys() > 1) {
            builder.setAttribute(BATCH, (long) call.subject().keys());
        }
        if (keys) {
            call.subject()
                    .key()
                    .ifPresent(key -> builder.setAttribute(KEY, text(Secrets.hidden(key))));
        }
        Span span = builder.startSpan();
        return new Seen(span, Contexts.of(span, parent));
    }

    private boolean begins(OperationCall call, TraceContext parent) {
        return call.arrival().entrance() == Entrance.EMBEDDED
                && !parent.isPresent()
                && call.kind().nature() != Nature.READ
                && sampler.toss();
    }

    /// Formats a key as text, or as hexadecimal if it is binary.
    private static String text(Key key) {
        return key.text().orElseGet(() -> HexFormat.of().formatHex(key.bytes()));
    }

    private record Seen(Span span, TraceContext trace) implements Observation {

        @Override
        public void ended(OperationEnd end) {
            span.setAttribute(RESULT, end.result());
            if (end.revision() > 0) {
                span.setAttribute(REVISION, end.revision());
            }
            end.failure()
                    .filter(Seen::isError)
                    .ifPresent(code -> {
                        span.setAttribute(RequestSpans.ERROR, code.name());
                        span.setStatus(StatusCode.ERROR);
                    });
            span.end();
        }

        /// Whether the code is an error rather than an expected outcome.
        private static boolean isError(ErrorCode code) {
            return code != ErrorCode.NOT_FOUND && code != ErrorCode.CONDITION_FAILED;
        }
    }
}
