package concord.core.spi;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A value that a thread has while it runs some work. It replaces `ScopedValue`, which Java 21
/// lacks.
@SuppressWarnings("ThreadLocalUsage") // its instances are static
final class ThreadScope<V> {

    /// Null outside of any work, so that an application's threads keep no class of Concord alive.
    private final ThreadLocal<@Nullable V> value = new ThreadLocal<>();

    private final V outside;

    /// @param outside the value outside of any work
    ThreadScope(V outside) {
        this.outside = outside;
    }

    V get() {
        V bound = value.get();
        return bound == null ? outside : bound;
    }

    <T extends @Nullable Object> T during(V bound, Supplier<T> work) {
        V outer = value.get();
        value.set(bound);
        try {
            return work.get();
        } finally {
            value.set(outer);
        }
    }
}
