package concord.audit;

import static concord.audit.Trails.lines;
import static concord.audit.Trails.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Value;
import concord.core.audit.AuditQuery;
import concord.core.value.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A query for a period finds all its lines, whatever the clock did, and reads few others.
class PeriodTest {

    @TempDir Path directory;

    private final Trails.Clock clock = new Trails.Clock("2026-03-01T10:00:00Z");

    private static Instant time(String line) {
        return Instant.parse(member(line, "timestamp"));
    }

    private void putAfter(Concord concord, long millis) {
        clock.set(clock.instant().plusMillis(millis).toString());
        concord.store().put("key", Value.of(millis));
    }

    private Path fileWithALineEachSecond(int lines) throws IOException {
        try (Concord concord = member(directory, clock, Disk.REAL)) {
            for (int i = 0; i < lines; i++) {
                putAfter(concord, 1_000);
            }
        }
        return Trails.files(directory).getFirst();
    }

    @Test
    @Tag("long")
    void isFoundWhileTheClockGoesBackAndTheMemberRestarts() {
        long seed = Long.getLong("seed", new Random().nextLong());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        for (int start = 0; start < 4; start++) {
            try (Concord concord = member(directory, clock, Disk.REAL)) {
                for (int i = 0; i < 1_000; i++) {
                    boolean isStep = random.nextInt(800) == 0;
                    putAfter(
                            concord, isStep ? -random.nextInt(300_000) : random.nextInt(-300, 900));
                }
            }
            clock.forward(start % 2 == 0 ? -60 : 60);
        }
        assertTrue(Trails.verify(directory).holds());
        List<String> all = lines(directory);
        List<Instant> times = all.stream().map(PeriodTest::time).toList();
        FileTrail trail = new FileTrail(directory);
        for (int i = 0; i < 40; i++) {
            Instant from = times.get(random.nextInt(times.size()));
            Instant to = from.plusSeconds(random.nextInt(90));
            List<String> since = all.stream().filter(it -> !time(it).isBefore(from)).toList();
            List<String> within = since.stream().filter(it -> time(it).isBefore(to)).toList();
            assertEquals(since, lines(trail, AuditQuery.ALL.from(from)));
            assertEquals(within, lines(trail, AuditQuery.ALL.from(from).to(to)));
            assertEquals(
                    within.reversed(), lines(trail, AuditQuery.ALL.from(from).to(to).descending()));
        }
    }

    @Test
    void takesASmallPartOfALargeFile() throws IOException {
        Path file = fileWithALineEachSecond(3_000);

        Extent minute =
                Extent.of(
                        file,
                        Optional.of("2026-03-01T10:20:00.000000Z"),
                        Optional.of("2026-03-01T10:21:00.000000Z"));

        assertTrue(minute.to() - minute.from() < Files.size(file) / 8, minute::toString);
    }

    @Test
    void thatEndsBeforeItBeginsIsEmpty() throws IOException {
        Instant start = clock.instant();
        fileWithALineEachSecond(1_000);

        AuditQuery none = AuditQuery.ALL.from(start.plusSeconds(900)).to(start.plusSeconds(100));

        assertEquals(List.of(), lines(new FileTrail(directory), none.descending()));
    }

    @Test
    void isFoundInAFileToWhichAnOlderReleaseHasAppended() throws Exception {
        Path file = fileWithALineEachSecond(500);
        AuditQuery late = AuditQuery.ALL.operation("kv.put").from(clock.instant().minusSeconds(9));
        appendWithoutAPromise(file, "2026-03-01T09:00:00.000000Z");
        assertEquals(10, lines(new FileTrail(directory), late).size());

        clock.set("2026-03-01T09:00:01Z");
        member(directory, clock, Disk.REAL).close();

        assertEquals(10, lines(new FileTrail(directory), late).size());
        assertTrue(Trails.verify(directory).holds());
    }

    private static void appendWithoutAPromise(Path file, String timestamp) throws IOException {
        String last = Files.readAllLines(file).getLast();
        String covered =
                "{\"timestamp\":\"%s\",\"sequence\":%d,\"operation\":\"member.open\",\"prev\":\"%s\""
                        .formatted(
                                timestamp,
                                Long.parseLong(member(last, "sequence")) + 1,
                                member(last, "hash"));
        String hash = Sha256.hex(covered.getBytes(StandardCharsets.UTF_8));
        Files.writeString(
                file, covered + ",\"hash\":\"" + hash + "\"}\n", StandardOpenOption.APPEND);
    }
}
