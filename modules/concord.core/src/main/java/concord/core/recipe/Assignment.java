package concord.core.recipe;

import static java.lang.System.Logger.Level.WARNING;

import concord.core.ConcordException;
import concord.core.Store;
import concord.core.hold.Background;
import concord.core.hold.Group;
import concord.core.hold.GroupCopy;
import concord.core.hold.GroupMember;
import concord.core.hold.GroupMirror;
import concord.core.hold.Loop;
import concord.core.hold.Share;
import concord.core.hold.Share.Owned;
import concord.core.log.QueuedLogger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The partitions of one instance, from [Partitions#join]. It has one lease and one watch, however
/// many they are.
///
/// It is thread-safe. A failure of the store is logged and retried, so no method throws it; see
/// [#problem]. Close it before its store.
///
/// @since 0.8.0
public final class Assignment implements Participant {

    private static final System.Logger LOG = QueuedLogger.named("concord");

    /// The pause after a lost lease, since the next one may end as quickly.
    private static final Duration REJOIN = Duration.ofMillis(200);

    /// The plan is checked this often even if no key changes, since work may have ended.
    private static final Duration SLICE = Duration.ofMillis(500);

    /// It starts the work of these before it takes more, so that few are taken in vain.
    private static final int MOST_TAKEN = 100;

    private final RecipeStore store;
    private final Group group;
    private final Duration ttl;
    private final String holder;
    private final Ownerships ownerships;
    private final Loop loop;
    private final GroupMirror mirror;
    private final CompletableFuture<Boolean> left = new CompletableFuture<>();

    /// The last lease, which may have ended. After the constructor, only the loop's thread uses it.
    private @Nullable KeptLease last;

    Assignment(RecipeStore store, Group group, Duration ttl, String holder, PartitionWork work) {
        this.store = store;
        this.group = group;
        this.ttl = ttl;
        this.holder = holder;
        this.ownerships = new Ownerships(store.runtime(), group, work, ttl);
        this.loop = new Loop(store.view(), "follow the partitions of '" + group.name() + "'");
        this.mirror = new GroupMirror(group, store.background()::nanoTime);
        try {
            joinFirst();
            loop.start(
                    Background.threads("concord-partitions " + group.name()),
                    this::follow,
                    this::end);
        } catch (Throwable e) {
            Optional.ofNullable(last).ifPresent(it -> it.close(Deadline.LEAVE, () -> {}));
            throw e;
        }
        store.runtime().monitor.follow(Claim.Kind.PARTITION, this, left);
    }

    private void joinFirst() {
        try {
            member(store.view(), lease()).join();
        } catch (ConcordException.NotFound e) {
            loseLease();
        } catch (ConcordException e) {
            if (!store.isRetryable(e) || Thread.currentThread().isInterrupted()) {
                throw e;
            }
        }
    }

    /// Returns the numbers of the partitions whose [Partition#isHeld] is true.
    public SortedSet<Integer> partitions() {
        return ownerships.held();
    }

    /// {@inheritDoc}
    ///
    /// The store also refuses an instance if the others have another count of partitions. An
    /// instance that stays out keeps those of its partitions whose work runs well.
    @Override
    public Optional<String> problem() {
        return loop.refusal().or(ownerships::problem);
    }

    /// Returns the lease, and grants a new one if that is lost.
    private KeptLease lease() {
        if (last != null && last.isHeld()) {
            return last;
        }
        mirror.discard();
        KeptLease granted = KeptLease.grant(store, store.view(), ttl);
        last = granted;
        granted.onLostInline(() -> {
            ownerships.abortAll(granted);
            LOG.log(
                    WARNING,
                    "The partitions of '"
                            + group.name()
                            + "' are lost: their lease was revoked, or was not renewed in time, as"
                            + " in an outage or a pause. This instance joins again.");
        });
        return granted;
    }

    /// The store has ended the lease, as after a pause. The next round joins with a new one.
    private void loseLease() {
        Optional.ofNullable(last).ifPresent(KeptLease::lose);
    }

    private GroupMember member(Store view, KeptLease lease) {
        return new GroupMember(view, group, holder, lease.id());
    }

    private void follow() throws InterruptedException {
        if (last != null && !last.isHeld()) {
            store.background().sleep(REJOIN.toNanos());
        }
        try {
            KeptLease lease = lease();
            Optional<GroupCopy> copy = mirror.next(store.view(), SLICE);
            if (copy.isPresent()) {
                step(copy.get(), lease);
                loop.succeeded();
            }
        } catch (ConcordException.NotFound e) {
            loseLease();
        }
    }

    /// Starts and stops work as the plan says, and makes the writes that are due. An instance that
    /// stays out has no member's key, so the plan deals its part of the free partitions to others.
    private void step(GroupCopy copy, KeptLease lease) {
        GroupMember member = member(store.view(), lease);
        Share share = copy.shareOnceJoined(lease.id());
        List<Owned> idle = ownerships.follow(share, member, lease);
        boolean isMember = copy.has(lease.id());
        boolean staysOut =
                ownerships.staysOut(!isMember || !share.take().isEmpty(), !copy.hasMembers());
        List<Integer> wanted =
                share.take().stream().limit(isMember && !staysOut ? MOST_TAKEN : 0).toList();
        if (isMember && staysOut) {
            member.leave();
        } else if (!isMember && !staysOut) {
            member.join();
        } else if (idle.isEmpty() && wanted.isEmpty()) {
            return;
        }
        mirror.expect(Math.max(member.release(idle), member.take(wanted)));
    }

    /// Hands each partition on as soon as its own work has returned. The end of the lease frees the
    /// last ones.
    private void end() {
        for (Duration wait = Duration.ZERO; ; wait = SLICE) {
            try {
                ownerships.stopAll();
                if (ownerships.awaitEnd(wait)) {
                    break;
                }
                Optional.ofNullable(last).filter(KeptLease::isHeld).ifPresent(this::releaseIdle);
            } catch (Throwable e) {
                // the next round tries again
            }
        }
        Optional.ofNullable(last).ifPresent(KeptLease::close);
        left.complete(true);
        mirror.close();
    }

    /// Reads the group, since the last step may have taken partitions that it has not started.
    private void releaseIdle(KeptLease lease) {
        GroupMember member = member(store.limited(Deadline.LEAVE.toNanos()), lease);
        GroupCopy copy = GroupCopy.read(member.store(), group);
        if (copy.has(lease.id())) {
            member.leave();
        }
        Share share = copy.shareOf(lease.id());
        Stream<Owned> own = Stream.concat(share.keep().stream(), share.giveUp().stream());
        var _ = member.release(own.filter(it -> !ownerships.hasWork(it)).toList());
    }

    @Override
    public void leave() {
        ownerships.stopAll();
        loop.close();
    }

    @Override
    public boolean hasLeft() {
        return left.isDone();
    }

    /// Ends all work, and leaves the group. Waits for that for at most the TTL, unless it is
    /// interrupted. Work that calls it waits for all other work. A partition whose work takes
    /// longer stays with this instance until that has returned, or the store is closed.
    @Override
    public void close() {
        leave();
        if (!ownerships.awaitOthers()) {
            var _ = loop.outlasts(ttl);
        }
    }
}
