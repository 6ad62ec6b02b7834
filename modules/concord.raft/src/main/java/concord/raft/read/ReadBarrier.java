package concord.raft.read;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.raft.peer.Leadership;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Delays reads until the local state satisfies their consistency level, on any member.
///
/// A strong read needs a read index that no newer leader can have passed before the read began
/// (Ongaro's dissertation, §6.4). The leader records its commit index and then asks every voter for
/// its term. If a majority, including the leader, is in no newer term, then no newer leader existed
/// when the round began: such a leader needs the votes of a majority, which shares a member with
/// the one that replied, so that member voted after it replied. During a membership change,
/// majorities of both the old and the new configuration are needed.
///
/// A leader that has not applied an entry of its own term does not know the commit index yet, and
/// serves no read index. Followers ask the leader. Concurrent reads share rounds.
public final class ReadBarrier implements AutoCloseable {

    private static final CompletableFuture<Void> PASSED = CompletableFuture.completedFuture(null);
    private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_MILLIS = 10;

    /// The Raft state that the barrier needs.
    public interface Raft extends Leadership {

        /// The last log index known to be committed.
        long committedIndex();

        /// The term of an entry, if the log still has it.
        OptionalLong termAt(long index);

        /// The voters of each configuration whose majority is required.
        List<Electorate> electorates();
    }

    /// The voters of a configuration.
    ///
    /// @param voters their number
    /// @param others the other voters that have a known address; the rest count as silent
    /// @param hasSelf whether this member is a voter
    public record Electorate(int voters, Collection<Peer> others, boolean hasSelf) {

        /// The number of other voters needed for a majority.
        int needed() {
            return voters / 2 + 1 - (hasSelf ? 1 : 0);
        }
    }

    private final Raft raft;
    private final Links links;
    private final AppliedIndex applied;
    private final Executor completer;
    private final Duration limit;

    /// Not the completer, where a slow caller would stall the rounds of followers too. After the
    /// close a round begins at once, so that its callers get their failure.
    private final ExecutorService pacer =
            new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("concord-pace").factory(),
                    (round, ignored) -> round.run());

    private final RequestCoalescer<Long> leaderRounds =
            new RequestCoalescer<>(() -> ask(Consistency.LEADER), pacer);
    private final RequestCoalescer<Long> strongRounds =
            new RequestCoalescer<>(() -> ask(Consistency.STRONG), pacer);

    /// @param completer runs the callers' continuations
    /// @param limit the timeout of one request
    public ReadBarrier(
            Raft raft, Links links, AppliedIndex applied, Executor completer, Duration limit) {
        this.raft = raft;
        this.links = links;
        this.applied = applied;
        this.completer = completer;
        this.limit = limit;
    }

    /// Completes when the local state is fresh enough for a read at this level. A caller that stops
    /// waiting cancels the future.
    public CompletableFuture<Void> pass(Consistency level) {
        if (level == Consistency.EVENTUAL) {
            return PASSED;
        }
        if (level == Consistency.LEADER && raft.isLeading()) {
            return applied.await(raft.committedIndex());
        }
        CompletableFuture<Void> passed = new CompletableFuture<>();
        var unused =
                readIndex(level)
                        .whenCompleteAsync(
                                (index, failure) -> {
                                    if (failure == null) {
                                        applied.await(index, passed);
                                    } else {
                                        passed.completeExceptionally(failure);
                                    }
                                },
                                completer);
        return passed;
    }

    /// The log index that a read at this level must see, determined by the leader.
    public CompletableFuture<Long> readIndex(Consistency level) {
        return (level == Consistency.STRONG ? strongRounds : leaderRounds).join();
    }

    private CompletableFuture<Long> ask(Consistency level) {
        return ask(level, System.nanoTime());
    }

    private CompletableFuture<Long> ask(Consistency level, long start) {
        return once(level)
                .exceptionallyCompose(failure ->
                        System.nanoTime() - start < RETRY_TIMEOUT_NANOS
                                ? pause().thenCompose(ignored -> ask(level, start))
                                : CompletableFuture.failedFuture(unavailable(failure)));
    }

    private static CompletableFuture<Void> pause() {
        return new CompletableFuture<Void>()
                .completeOnTimeout(null, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static ConcordException unavailable(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return new ConcordException.Unavailable(
                "no leader could confirm the read index ("
                        + cause.getMessage()
                        + "); nothing was read",
                failure);
    }

    private CompletableFuture<Long> once(Consistency level) {
        OptionalLong term = raft.leads();
        if (term.isPresent()) {
            long index = raft.committedIndex();
            assert raft.termAt(index).orElse(Long.MAX_VALUE) >= term.getAsLong()
                    : "a leader serves reads only from its own term on (dissertation, §6.4)";
            return level == Consistency.STRONG
                    ? confirmed(term.getAsLong()).thenApply(ignored -> index)
                    : CompletableFuture.completedFuture(index);
        }
        return raft.otherLeader()
                .map(leader ->
                        links.ask(
                                        leader.address(),
                                        PeerCall.READ_INDEX,
                                        level.toString().getBytes(StandardCharsets.US_ASCII),
                                        limit)
                                .thenApply(answer -> ByteBuffer.wrap(answer).getLong()))
                .orElseGet(() ->
                        CompletableFuture.failedFuture(
                                new IllegalStateException(
                                        raft.noLeaderReason().orElse(Leadership.NO_LEADER))));
    }

    /// Completes when a majority of every configuration confirms that it is in no newer term.
    private CompletableFuture<Void> confirmed(long term) {
        CompletableFuture<?>[] majorities =
                raft.electorates().stream()
                        .map(electorate -> majority(electorate, term))
                        .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(majorities);
    }

    private CompletableFuture<Void> majority(Electorate electorate, long term) {
        assert electorate.others().stream().map(Peer::id).distinct().count()
                                == electorate.others().size()
                        && electorate.others().size() + (electorate.hasSelf() ? 1 : 0)
                                <= electorate.voters()
                : "only voters confirm a term, each once (dissertation, §6.4)";
        if (electorate.needed() <= 0) {
            return PASSED;
        }
        if (electorate.others().size() < electorate.needed()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("the addresses of a majority are unknown"));
        }
        Count count = new Count(electorate.needed(), electorate.others().size());
        for (Peer peer : electorate.others()) {
            var unused =
                    links.term(peer, limit)
                            .whenComplete((its, failure) -> {
                                if (failure != null) {
                                    count.no(failure);
                                } else if (its > term) {
                                    count.newer();
                                } else {
                                    count.yes();
                                }
                            });
        }
        return count.done;
    }

    @Override
    public void close() {
        pacer.shutdown();
    }

    private static final class Count {
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private int needed;
        private int open;

        Count(int needed, int open) {
            this.needed = needed;
            this.open = open;
        }

        synchronized void yes() {
            open--;
            if (--needed == 0) {
                done.complete(null);
            }
        }

        synchronized void no(Throwable failure) {
            if (--open < needed) {
                done.completeExceptionally(
                        new IllegalStateException(
                                "a majority does not answer: " + failure.getMessage()));
            }
        }

        synchronized void newer() {
            done.completeExceptionally(
                    new IllegalStateException("another member is in a newer term"));
        }
    }
}
