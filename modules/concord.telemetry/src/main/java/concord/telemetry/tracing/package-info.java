/// OpenTelemetry spans for requests, operations and engine steps, exported as OTLP over HTTP.
package concord.telemetry.tracing;
