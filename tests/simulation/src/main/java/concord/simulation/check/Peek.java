package concord.simulation.check;

import concord.simulation.kernel.SimulatedProcess;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads private fields of the product, and the stacks of its threads. That takes no lock, and so
/// leaves the schedule alone.
public final class Peek {

    private Peek() {}

    public static <T> T at(Object owner, String field, Class<T> type) {
        return type.cast(find(owner, field).orElseThrow());
    }

    /// Where each thread of a process is, a line for each.
    public static String stacks(SimulatedProcess process) {
        return process.threads().stream()
                .map(thread ->
                        Stream.of(thread.getStackTrace())
                                .filter(it -> it.getModuleName() == null)
                                .map(it -> it.getFileName() + ":" + it.getLineNumber())
                                .collect(
                                        Collectors.joining(
                                                " < ",
                                                "\n            thread " + thread.getName() + " at ",
                                                "")))
                .collect(Collectors.joining());
    }

    /// Empty if the field is null.
    static Optional<Object> find(Object owner, String name) {
        try {
            Field field = field(owner.getClass(), name);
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

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        try {
            return type.getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            if (type.getSuperclass() == null) {
                throw e;
            }
            return field(type.getSuperclass(), name);
        }
    }
}
