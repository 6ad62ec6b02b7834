package concord.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.audit.AuditQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Another program takes the open file of the trail away.
class DisplacedTest {

    enum Way {
        CREATE,
        COPY_TRUNCATE,
        MOVE,
        DELETE_FOLDER,
        MOVE_FOLDER
    }

    @TempDir Path parent;

    private static List<String> lines(Concord concord, String operation) {
        return Trails.lines(concord.access().audit(), AuditQuery.ALL.operation(operation));
    }

    private void displace(Way way, Path directory) throws IOException {
        Path file = Trails.files(directory).getLast();
        switch (way) {
            case CREATE -> {
                Files.delete(file);
                Files.createFile(file);
            }
            case COPY_TRUNCATE -> Files.write(file, new byte[0]);
            case MOVE -> Files.move(file, Path.of(file + ".1"));
            case DELETE_FOLDER -> {
                try (Stream<Path> files = Files.list(directory)) {
                    for (Path each : files.toList()) {
                        Files.delete(each);
                    }
                }
                Files.delete(directory);
            }
            case MOVE_FOLDER -> Files.move(directory, parent.resolve("old"));
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "COPY_TRUNCATE")
    void everyOtherWayHasTheSameEffect(Way way) throws IOException {
        theTrailGoesOnInANewFileAndVerifyNamesTheBreak(way);
    }

    @ParameterizedTest
    @EnumSource(names = "COPY_TRUNCATE")
    void theTrailGoesOnInANewFileAndVerifyNamesTheBreak(Way way) throws IOException {
        Path directory = parent.resolve("audit");
        try (Concord concord = Trails.member(directory)) {
            Trails.put(concord, 0, 3);
            assertEquals(3, lines(concord, "kv.put").size());

            displace(way, directory);
            Trails.put(concord, 3, 13);
        }

        var trail = new FileTrail(directory);
        assertEquals(10, Trails.lines(trail, AuditQuery.ALL.operation("kv.put")).size());
        assertEquals(1, Trails.lines(trail, AuditQuery.ALL.operation("audit.break")).size());
        String reason = Trails.verify(directory).fault().orElseThrow().reason();
        assertTrue(reason.endsWith("lines between them are missing"), reason);
    }

    @Test
    void aHeadThatIsDeletedIsWrittenAgain() throws IOException {
        try (Concord concord = Trails.member(parent)) {
            Files.delete(parent.resolve(Head.NAME));
            Trails.put(concord, 0, 3);
        }

        assertTrue(Trails.verify(parent).holds());
    }

    @Test
    @Tag("long")
    void aBreakIsRecordedAlsoIfANewFileWasDue() throws IOException {
        try (Concord concord = Trails.member(parent)) {
            Trails.put(concord, 0, 3);
            assertEquals(3, lines(concord, "kv.put").size());

            displace(Way.MOVE, parent);
            concord.access().audit().rotate();

            assertEquals(1, lines(concord, "audit.break").size());
        }
    }
}
