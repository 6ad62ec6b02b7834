package concord.simulation.kernel;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// All that the kernel needs of the private parts of JDK 25.
final class Internals {

    // States of a virtual thread.
    private static final int BLOCKED = 13;
    private static final int UNBLOCKED = 14;
    private static final int WAIT = 16;
    private static final int TIMED_WAIT = 18;

    private static final VarHandle TWIN;
    private static final VarHandle STATE;
    private static final VarHandle IS_SUCCESSOR;
    private static final VarHandle NEXT_SUCCESSOR;
    private static final MethodHandle CREATE;
    private static final MethodHandle TAKE_SUCCESSORS;
    private static final MethodHandle UNBLOCK;

    static {
        try {
            Class<?> type = Class.forName("java.lang.VirtualThread");
            MethodHandles.Lookup lookup =
                    MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            TWIN = lookup.findVarHandle(Thread.class, "twin", Thread.class);
            STATE = lookup.findVarHandle(type, "state", int.class);
            IS_SUCCESSOR = lookup.findVarHandle(type, "onWaitingList", boolean.class);
            NEXT_SUCCESSOR = lookup.findVarHandle(type, "next", type);
            CREATE =
                    lookup.findConstructor(
                            type,
                            MethodType.methodType(
                                    void.class,
                                    Executor.class,
                                    String.class,
                                    int.class,
                                    Runnable.class));
            TAKE_SUCCESSORS =
                    lookup.findStatic(
                            type, "takeVirtualThreadListToUnblock", MethodType.methodType(type));
            UNBLOCK = lookup.findVirtual(type, "unblock", MethodType.methodType(void.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(
                    "the simulator knows the virtual threads of JDK 25, and those of this JDK differ",
                    e);
        }
    }

    private Internals() {}

    /// Runs the initializer of virtual threads, which starts a real thread, before a simulation.
    static void initialize() {}

    static Thread newVirtualThread(Executor scheduler, @Nullable String name, Runnable body) {
        try {
            return (Thread) CREATE.invoke(scheduler, name, 0, body);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    static @Nullable Thread twin(Thread shell) {
        return (Thread) TWIN.get(shell);
    }

    static void setTwin(Thread shell, Thread twin) {
        TWIN.set(shell, twin);
    }

    static boolean isAtMonitor(Thread thread) {
        int state = (int) STATE.get(thread);
        return state == BLOCKED || state == UNBLOCKED || state == WAIT || state == TIMED_WAIT;
    }

    /// Whether the JVM has chosen a thread to take a monitor that was released.
    static boolean isSuccessor(Thread thread) {
        return (boolean) IS_SUCCESSOR.getVolatile(thread);
    }

    /// Blocks unless there is a successor.
    static List<Thread> takeSuccessors() {
        List<Thread> all = new ArrayList<>();
        try {
            for (Thread next = (Thread) TAKE_SUCCESSORS.invoke();
                    next != null;
                    next = (Thread) NEXT_SUCCESSOR.getAndSet(next, (Thread) null)) {
                all.add(next);
            }
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
        all.forEach(it -> IS_SUCCESSOR.setVolatile(it, false));
        return all;
    }

    static void unblock(Thread thread) {
        try {
            UNBLOCK.invoke(thread);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
