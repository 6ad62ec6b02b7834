/// Spring Boot auto-configuration: a `Store` bean, with a leader, live configuration, locks, a
/// cache, health and metrics.
@NullMarked
package concord.spring;

import org.jspecify.annotations.NullMarked;
