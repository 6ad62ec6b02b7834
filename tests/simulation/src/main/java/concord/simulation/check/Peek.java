package concord.simulation.check;

import java.lang.reflect.Field;
import java.util.Optional;

/// Reads private fields of the product. That takes no lock, and so leaves the schedule alone.
public final class Peek {

    private Peek() {}

    public static <T> T at(Object owner, String field, Class<T> type) {
        return type.cast(find(owner, field).orElseThrow());
    }

    /// Empty if the field is null.
    static Optional<Object> find(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return Optional.ofNullable(field.get(owner));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(
                    "the simulator reads "
                            + owner.getClass().getName()
                            + "."
                            + name
                            + ", which does not exist; update its check",
                    e);
        }
    }
}
