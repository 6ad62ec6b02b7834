package concord.system.structure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each idea of coordination is written once, in `concord.core.hold`.
class KernelTest {

    /// The recipes, and all that serves or shows their keys.
    private static final Pattern OF_COORDINATION =
            Pattern.compile(
                    "core/(hold|recipe)/.*|core/Watched.*|etcd/(Candidates|ElectionService)"
                            + "|(openfeature|shedlock)/.*|.*/\\w*(Lock|Hold|Leader|Work)\\w*");

    private static Set<String> ofCoordination(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        Set<String> found =
                ProductSources.where(it -> pattern.matcher(it.replaceAll("//.*", "")).find());
        found.removeIf(it -> it.startsWith("raft/") || !OF_COORDINATION.matcher(it).matches());
        return found;
    }

    @Test
    void onlyTheMirrorFollowsKeys() throws IOException {
        assertEquals(
                // The other two replay the history, and wait for no new change.
                Set.of("core/hold/Mirror", "core/hold/PlaceReader", "telemetry/metrics/LockCensus"),
                ofCoordination("(?s)\\bWatcher\\b.*\\.(poll\\(|next\\(\\))"),
                "extend hold/Mirror");
    }

    @Test
    void onlyTheLayoutKnowsTheKeysOfAQueue() throws IOException {
        assertEquals(
                // The state machine's list is part of the command format, and never changes.
                Set.of("core/hold/Layout", "core/machine/FirstLock"),
                ProductSources.containing(
                        "(?m)^(?!\\s*//).*\"(locks|elections|rwlocks|semaphores|partitions|shedlock)/\""),
                "ask hold/Layout");
        assertEquals(
                Set.of("core/hold/Layout", "core/machine/FirstLock"),
                ofCoordination("(?i)indexOf\\('/'|HexDigits|endsWith\\(\"[rw]\"|, 16\\)"),
                "ask hold/Layout");
    }

    @Test
    void theConsoleKnowsNoKeysOfAQueue() throws IOException {
        Path app =
                Path.of(
                        System.getProperty("project.root", ".."),
                        "modules/concord.console/src/main");
        try (Stream<Path> files = Files.walk(app)) {
            for (Path script : files.filter(it -> it.toString().endsWith(".js")).toList()) {
                assertFalse(
                        Pattern.compile("['`^](rw)?(locks|elections|partitions)\\\\?/(?!index)")
                                .matcher(Files.readString(script))
                                .find(),
                        script + " must ask the route /holds");
            }
        }
    }

    @Test
    void onlyTheSupervisorAndTheLoopInterruptAnotherThread() throws IOException {
        assertEquals(
                // The other two interrupt a thread of their own, which runs no work under a hold.
                Set.of(
                        "cli/keys/LockCommand",
                        "core/hold/Loop",
                        "core/hold/Supervisor",
                        "spring/WorkLifecycle"),
                ofCoordination("(?<!currentThread\\(\\))(\\.|::)interrupt\\b"));
    }

    /// Kotlin and Lombok throw checked exceptions through any interface.
    @Test
    void aCatchOfAllFailuresTakesCheckedOnesToo() throws IOException {
        assertEquals(
                Set.of(),
                ProductSources.containing("catch \\([^)]*Exception \\| Error\\b"),
                "catch Throwable");
    }
}
