package concord.cli.server;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/// Reports readiness to a unit of `Type=notify`, such as etcd's; see sd_notify(3).
///
/// It calls the C library: Java has no Unix datagram sockets, and by default systemd ignores a
/// message from a child process.
final class Systemd {

    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;

    private Systemd() {}

    /// Sends `READY=1`, or logs why it could not.
    ///
    /// @param path the value of `NOTIFY_SOCKET`; a leading `@` means the abstract namespace
    static void ready(String path) {
        try (Arena arena = Arena.ofConfined()) {
            byte[] name = path.replaceFirst("^@", "\0").getBytes(UTF_8);
            MemorySegment address = arena.allocate((long) Short.BYTES + name.length, Short.BYTES);
            address.set(JAVA_SHORT, 0, (short) AF_UNIX);
            address.asSlice(Short.BYTES).copyFrom(MemorySegment.ofArray(name));
            send(arena.allocateFrom(JAVA_BYTE, "READY=1".getBytes(UTF_8)), address);
        } catch (Throwable e) {
            System.getLogger("concord")
                    .log(
                            System.Logger.Level.WARNING,
                            "Cannot report readiness to {0} ({1}). Set Type=exec in the unit, or"
                                    + " systemd will stop the server.",
                            path,
                            e);
        }
    }

    private static void send(MemorySegment message, MemorySegment address) throws Throwable {
        MethodHandle open = function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
        MethodHandle sendTo =
                function(
                        "sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS,
                        JAVA_INT);
        MethodHandle close = function("close", JAVA_INT, JAVA_INT);
        int socket = (int) open.invokeExact(AF_UNIX, SOCK_DGRAM, 0);
        int length = (int) address.byteSize();
        long sent =
                (long) sendTo.invokeExact(socket, message, message.byteSize(), 0, address, length);
        int _ = (int) close.invokeExact(socket);
        if (sent < 0) {
            throw new IOException("the socket did not accept the message");
        }
    }

    @SuppressWarnings("restricted") // the launcher enables native access for this module
    private static MethodHandle function(
            String name, MemoryLayout result, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(result, parameters));
    }
}
