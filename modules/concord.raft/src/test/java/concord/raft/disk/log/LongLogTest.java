package concord.raft.disk.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Leases;
import concord.core.Settings;
import concord.core.engine.Origin;
import concord.core.spi.Event;
import concord.raft.ChildJvm;
import concord.raft.Durable;
import concord.raft.LogOwner;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A log of many small entries or many terms has few bytes, and is compacted all the same.
@Tag("long")
@Tag("faults")
@Timeout(600) // a busy machine takes minutes for this many syncs and entries
class LongLogTest {

    /// Ratis' records of them alone exceed [#SMALL_HEAP].
    private static final int TOO_MANY = 360_000;

    private static final String SMALL_HEAP = "-Xmx40m";

    @TempDir Path directory;

    @Test
    void singleWritesKeepTheLogWithinItsShareOfTheHeap() throws Exception {
        int limit = 8192; // for this heap, and for a segment
        assertEquals("version " + 3 * limit, open("-Xmx32m", 3 * limit));

        List<Segments.Segment> log = segments(directory);
        assertTrue(log.getFirst().first() >= limit, "" + log);
        assertTrue(
                log.stream().allMatch(it -> it.isOpen() || it.last() - it.first() < limit),
                "" + log);
    }

    @Test
    void changesOfLeaderLeaveFewSegmentsAndAMemberThatMissedThemCatchesUp() {
        try (TestCluster cluster = TestCluster.of(3).start(directory)) {
            cluster.awaitLeader().store().timeout(Await.PATIENCE).put("key", "before");
            cluster.stop("n3");
            while (cluster.awaitLeader().status().term() < 100) {
                Concord leader = cluster.awaitLeader();
                try {
                    leader.cluster().transfer(leader.status().node().equals("n1") ? "n2" : "n1");
                } catch (ConcordException.Unavailable e) {
                    // an election changes the leader as well
                }
            }
            cluster.awaitLeader().store().timeout(Await.PATIENCE).put("key", "after");
            Await.until("the log is purged", () -> segments(cluster.directory("n1")).size() <= 66);

            var back = cluster.restart("n3").store().timeout(Await.PATIENCE);

            assertEquals(2, back.reading(Consistency.STRONG).get("key").orElseThrow().version());
            assertTrue(segments(cluster.directory("n3")).size() <= 33);
        }
    }

    @Test
    void aLogThatHasOutgrownTheHeapOpensAndBecomesSmall() throws Exception {
        age(12, TOO_MANY / 12);

        assertEquals("version 14", open(SMALL_HEAP, 1));

        assertTrue(segments(directory).getFirst().first() > TOO_MANY);
        assertEquals("version 15", open(SMALL_HEAP, 1));
    }

    @Test
    void soDoesOneThatIsAllInItsOpenSegment() throws Exception {
        age(1, TOO_MANY);
        Segments.Segment last = segments(directory).getLast();
        Files.move(last.path(), last.path().resolveSibling("log_inprogress_" + last.first()));

        assertEquals("version 3", open("-Xmx96m", 1));
        assertEquals("version 4", open(SMALL_HEAP, 1));
    }

    /// The stored configuration is the first, as after a start that ran out of heap in its replay.
    @Test
    void aLogOfManyTermsIsCompactedAndKeepsItsLastConfiguration() throws Exception {
        Path group = age(300, 0);
        long last = new CommitNote(group).get().getIndex() - 1;
        List<Long> storedAtSnapshots = new ArrayList<>();
        Settings settings = new Durable(directory, LogOwner.RATIS).settings();

        try (Concord member =
                Concord.open(
                        settings,
                        List.of(event -> {
                            if (event instanceof Event.SnapshotWritten) {
                                storedAtSnapshots.add(
                                        StoredMembership.members(group).orElseThrow().index());
                            }
                        }))) {
            assertEquals(last, storedAtSnapshots.getLast());
            assertEquals(
                    301, member.store().timeout(Await.PATIENCE).get("key").orElseThrow().version());
            assertTrue(segments(directory).size() <= 2);
            assertTrue(member.spi().logMemoryBytes() > 0);
        }
    }

    @Test
    void aLogThatIsNotKnownToBeCommittedIsRefusedWithTheHeapThatOpensIt() throws Exception {
        Path group = age(12, TOO_MANY / 12);
        var note = new CommitNote(group);
        // The entry of a leader that the log does not have.
        Files.delete(group.resolve("committed"));
        new CommitNote(group).raise(TermIndex.valueOf(99, note.get().getIndex()));

        String refusal = open(SMALL_HEAP, 1);

        Matcher heap = Pattern.compile("does not fit in the heap.*(-Xmx\\d+m)").matcher(refusal);
        assertTrue(heap.find(), refusal);
        assertEquals(refusal, open(SMALL_HEAP, 1));
        assertEquals("version 14", open(heap.group(1), 1));
        assertEquals("version 15", open(SMALL_HEAP, 1));
    }

    /// Leaves a log as 0.6.0 does, without a snapshot. Each term has a segment that repeats a real
    /// renewal, and then a real put. A member applies that only if it has applied all before it.
    private Path age(int terms, int renewalsPerTerm) throws IOException {
        Durable member = new Durable(directory, LogOwner.RATIS);
        try (Concord first = member.open()) {
            Leases leases = first.store().leases();
            leases.keepAlive(leases.grant(Duration.ofHours(1)).id());
            first.store().put("key", 1);
        }
        Path group = Objects.requireNonNull(member.log().getParent());
        List<LogEntryProto> real = new ArrayList<>();
        long index = Segments.read(group, real::add);
        Segments.in(member.log()).all().getLast().closeAt(index);
        LogEntryProto put = real.getLast();
        LogEntryProto renewal = real.get(real.size() - 2);
        Origin origin = LogEntry.read(ByteBuffer.wrap(data(put))).origin();
        long sequence = origin.sequence();
        long term = put.getTerm();
        for (int i = 0; i < terms; i++) {
            long first = ++index;
            List<byte[]> bodies = new ArrayList<>();
            bodies.add(
                    real.getFirst().toBuilder()
                            .setTerm(++term)
                            .setIndex(first)
                            .build()
                            .toByteArray());
            for (int j = 0; j <= renewalsPerTerm; j++) {
                byte[] data = data(j < renewalsPerTerm ? renewal : put);
                LogEntry.number(data, origin.session(), ++sequence);
                LogEntryProto.Builder next = put.toBuilder().setTerm(term).setIndex(++index);
                next.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFrom(data));
                bodies.add(next.build().toByteArray());
            }
            Files.write(
                    Segments.Segment.open(member.log(), first).closedPath(index),
                    SegmentBytes.file(bodies));
        }
        try (var storage = StoredMembership.storage(group, RaftStorage.StartupOption.RECOVER)) {
            storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(term, null));
        }
        new CommitNote(group).raise(TermIndex.valueOf(term, index));
        return group;
    }

    private static byte[] data(LogEntryProto entry) {
        return entry.getStateMachineLogEntry().getLogData().toByteArray();
    }

    private static List<Segments.Segment> segments(Path data) {
        try (Stream<Path> groups = Files.list(data.resolve("raft"))) {
            return Segments.in(Segments.directoryOf(groups.findAny().orElseThrow())).all();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the last line of [Member].
    private String open(String heap, int puts) throws IOException, InterruptedException {
        return ChildJvm.run(
                        List.of(
                                heap,
                                "-XX:+ExitOnOutOfMemoryError",
                                "-cp",
                                ChildJvm.path(ChildJvm.classes()),
                                Member.class.getName(),
                                directory.toString(),
                                Integer.toString(puts)))
                .lines()
                .filter(it -> it.startsWith("=> "))
                .findAny()
                .orElseThrow()
                .substring(3);
    }

    /// A cluster of one that puts a key several times, and prints its version or the refusal.
    static final class Member {

        private Member() {}

        static void main(String[] arguments) {
            try (Concord member =
                    Concord.open(new Durable(Path.of(arguments[0]), LogOwner.RATIS).settings())) {
                for (int i = Integer.parseInt(arguments[1]); i > 0; i--) {
                    member.store().timeout(Await.PATIENCE).put("key", i);
                }
                System.out.println(
                        "=> version "
                                + member.store()
                                        .timeout(Await.PATIENCE)
                                        .get("key")
                                        .orElseThrow()
                                        .version());
            } catch (ConcordException.OpenFailed e) {
                System.out.println("=> " + e.getMessage());
            }
        }
    }
}
