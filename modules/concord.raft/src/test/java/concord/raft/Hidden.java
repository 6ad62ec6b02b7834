package concord.raft;

import java.lang.reflect.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reaches state that no API shows.
public final class Hidden {

    private Hidden() {}

    /// The value at the end of a chain of fields.
    public static Object field(Object owner, String... names) {
        Object value = owner;
        try {
            for (String name : names) {
                value = declared(value, name).get(value);
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + List.of(names), e);
        }
        return value;
    }

    /// Overwrites a field.
    public static void set(Object owner, String name, @Nullable Object value) {
        try {
            declared(owner, name).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot write " + name, e);
        }
    }

    static Field declared(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
