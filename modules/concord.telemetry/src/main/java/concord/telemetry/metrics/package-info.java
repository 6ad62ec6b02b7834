/// Prometheus metrics: counters and histograms recorded as events occur, gauges read at scrape
/// time, and the endpoint that serves them.
package concord.telemetry.metrics;
