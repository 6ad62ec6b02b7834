/// Spring Boot auto-configuration: a `Store` bean, with adapters for health, metrics, locks and
/// caching.
@NullMarked
package concord.spring;

import org.jspecify.annotations.NullMarked;
