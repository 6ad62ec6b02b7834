package concord.simulation.weave;

import static concord.simulation.weave.ProgramRules.CLIENT;
import static concord.simulation.weave.ProgramRules.CORE;
import static concord.simulation.weave.ProgramRules.RAFT;
import static concord.simulation.weave.ProgramRules.RATIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A change of the product can spoil a bug. If it then changes nothing, no seed finds it. If it
/// gives invalid code, the first seed seems to find it.
class BugTest {

    private static final List<byte[]> PROGRAM = new ArrayList<>();

    @BeforeAll
    static void readProgram() throws IOException {
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            if (Files.isRegularFile(path)) {
                try (FileSystem jar = FileSystems.newFileSystem(path)) {
                    readClasses(jar.getPath("/"));
                }
            } else {
                readClasses(path);
            }
        }
    }

    private static void readClasses(Path root) throws IOException {
        for (String folder : List.of(CORE, RAFT, CLIENT, RATIS + "server/")) {
            if (Files.exists(root.resolve(folder))) {
                try (Stream<Path> files = Files.walk(root.resolve(folder))) {
                    for (Path it : files.filter(it -> it.toString().endsWith(".class")).toList()) {
                        PROGRAM.add(Files.readAllBytes(it));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void eachBugChangesTheProgramAndLeavesItValid(Bug bug) {
        Weaver weaver = new Weaver(false);
        bug.plant(weaver);
        List<byte[]> changed = PROGRAM.stream().flatMap(it -> weaver.weave(it).stream()).toList();
        assertFalse(changed.isEmpty(), "it changes no class");
        changed.forEach(it -> assertEquals(List.of(), Weaver.FILES.verify(it)));
    }
}
