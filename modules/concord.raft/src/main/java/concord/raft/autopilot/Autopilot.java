package concord.raft.autopilot;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Cluster;
import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Quorum;
import concord.core.Settings;
import concord.raft.autopilot.AutopilotPlanner.Health;
import concord.raft.autopilot.AutopilotPlanner.MemberState;
import concord.raft.autopilot.Verdict.Standing;
import concord.raft.members.ClusterMaintenance;
import concord.raft.members.ClusterView;
import concord.raft.members.LeadershipTransfer;
import concord.raft.members.MemberChanges;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Peer;
import concord.raft.server.Membership;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/// The leader's half of the autopilot. It collects requests and the members' health, asks the
/// [AutopilotPlanner], and carries out one step at a time.
///
/// It keeps nothing that a new leader needs: members repeat their requests until they are met.
public final class Autopilot {

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// A request that is not repeated within this time has been given up.
    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(3);

    /// Leaves a stopping member time to leave even if another one is down.
    private static final long DOWN_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long HEIR_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private record Wish(Peer peer, boolean isLeaving, long nanos) {}

    private final String node;
    private final int target;
    private final long graceNanos;
    private final ClusterView view;
    private final MemberChanges membership;
    private final LeadershipTransfer followers;
    private final ClusterMaintenance probes;
    private final Map<String, Wish> wishes = new ConcurrentHashMap<>();
    private volatile boolean isBusy;
    private volatile boolean hasNews;

    // Confined to the thread that ticks.
    private final Map<String, Long> silentSince = new HashMap<>();
    private final Map<String, Long> unreadySince = new HashMap<>();
    private final Map<String, Long> leavingSince = new HashMap<>();
    private long plannedNanos = System.nanoTime();

    /// When this member was last seen to be no leader, or not leaving.
    private long stayedNanos = plannedNanos;

    private List<String> awaited = List.of();

    public Autopilot(
            Settings settings,
            ClusterView view,
            MemberChanges membership,
            LeadershipTransfer followers,
            ClusterMaintenance probes) {
        this.node = settings.get(Settings.NODE_ID);
        this.target = settings.get(ClusterSettings.VOTERS);
        this.graceNanos = settings.get(ClusterSettings.REPLACE_AFTER).toNanos();
        this.view = view;
        this.membership = membership;
        this.followers = followers;
        this.probes = probes;
    }

    /// Answers another member's [JoinRequester]. Blocks.
    public byte[] answer(String from, JsonNode request) {
        Endpoint address =
                Endpoint.parse("the address of " + from, request.path("address").asText());
        return answer(new Peer(from, address), request.path("leaving").asBoolean()).encoded();
    }

    Verdict answer(Peer asker, boolean isLeaving) {
        Optional<RaftConfiguration> newest = view.raft().configuration();
        if (view.leads().isEmpty() || newest.isEmpty()) {
            return new Verdict(
                    Standing.ASK_LEADER,
                    view.otherLeader().map(it -> it.address().toString()).orElse(""));
        }
        boolean isSettled = view.raft().settled().equals(newest);
        List<String> members = Membership.names(Membership.everyone(newest.get()));
        boolean isMember = members.contains(asker.id());
        if (isLeaving) {
            if (isSettled && !isMember) {
                wishes.remove(asker.id());
                return Verdict.of(Standing.OUT);
            }
            note(asker, true);
            // The last member stays until all others have had their answer.
            boolean isLast = isSettled && members.size() == 1 && wishes.size() == 1;
            return Verdict.of(isLast ? Standing.OUT : Standing.IN);
        }
        if (isMember) {
            wishes.remove(asker.id());
            return view.others().stream()
                    .filter(it -> it.id().equals(asker.id()) && !it.equals(asker))
                    .findAny()
                    .map(it ->
                            new Verdict(
                                    Standing.REFUSED,
                                    "the cluster knows that member at "
                                            + it.address()
                                            + ". If it runs there, this data.dir is a copy: empty it"))
                    .orElse(Verdict.of(Standing.IN));
        }
        if (Membership.of(newest.get()).metadata().removed().contains(asker.id())) {
            return Verdict.of(isSettled ? Standing.REMOVED : Standing.IN);
        }
        return admit(asker, members.size());
    }

    private Verdict admit(Peer applicant, int members) {
        if (members >= Cluster.MAX_INSTANCES) {
            return new Verdict(
                    Standing.REFUSED,
                    "the cluster has "
                            + members
                            + " members, which is the limit; use the client for more instances");
        }
        List<String> manual = probes.withoutAutopilot();
        if (!manual.isEmpty()) {
            return new Verdict(Standing.REFUSED, lacking(manual));
        }
        try {
            membership.verify(applicant);
        } catch (ConcordException e) {
            return new Verdict(Standing.REFUSED, String.valueOf(e.getMessage()));
        }
        note(applicant, false);
        return Verdict.of(Standing.IN);
    }

    private static String lacking(List<String> manual) {
        return "cluster.autopilot is off on " + String.join(", ", manual);
    }

    private void note(Peer asker, boolean isLeaving) {
        wishes.put(asker.id(), new Wish(asker, isLeaving, System.nanoTime()));
        hasNews = true;
    }

    private List<Peer> applicants(Membership membership) {
        return wishes.values().stream()
                .filter(it -> !it.isLeaving)
                .map(Wish::peer)
                .filter(it ->
                        membership.find(it.id()).isEmpty()
                                && !membership.metadata().removed().contains(it.id()))
                .toList();
    }

    /// Starts the next step, if one is due. Called periodically by one thread.
    public void tick() {
        long now = System.nanoTime();
        boolean leads = view.leads().isPresent();
        if (!leads || !wishes.containsKey(node)) {
            stayedNanos = now;
        }
        if (!leads) {
            silentSince.clear();
            unreadySince.clear();
            leavingSince.clear();
        } else if (!isBusy && (hasNews || now - plannedNanos > INTERVAL_NANOS)) {
            hasNews = false;
            plannedNanos = now;
            wishes.values().removeIf(it -> now - it.nanos > REQUEST_NANOS);
            if (isUnanimous()) {
                view.raft().settled().map(Membership::of).ifPresent(it -> plan(it, now));
            }
        }
    }

    /// A member without the autopilot would not return after it was dropped.
    private boolean isUnanimous() {
        List<String> manual = probes.withoutAutopilot();
        if (!manual.isEmpty() && !manual.equals(awaited)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The autopilot changes nothing while {0}.",
                    lacking(manual));
        }
        awaited = manual;
        return manual.isEmpty();
    }

    private void plan(Membership before, long now) {
        List<String> members = Membership.names(before.all());
        List<String> voters = Membership.names(before.voters());
        if (!voters.contains(node)) {
            return; // it has completed its own removal, and steps down
        }
        silentSince.keySet().retainAll(members);
        unreadySince.keySet().retainAll(members);
        leavingSince.keySet().retainAll(voters);
        List<MemberState> seats =
                members.stream().map(id -> seat(id, voters.contains(id), now)).toList();
        List<Peer> applicants = applicants(before);
        AutopilotPlanner.plan(node, seats, applicants.stream().map(Peer::id).toList(), target)
                .ifPresent(step -> {
                    isBusy = true;
                    Thread.startVirtualThread(() -> carryOut(step, before, applicants));
                });
    }

    /// A leaving leader waits a moment, so that its heir is not a member that also leaves.
    private MemberState seat(String id, boolean votes, long now) {
        Wish wish = wishes.get(id);
        boolean isLeaving = wish != null && wish.isLeaving;
        lasted(leavingSince, id, votes && isLeaving, now);
        if (!id.equals(node)) {
            return new MemberState(id, votes, health(id, votes, now), isLeaving);
        }
        return new MemberState(
                id, votes, Health.READY, isLeaving && now - stayedNanos > HEIR_NANOS);
    }

    private Health health(String id, boolean votes, long now) {
        boolean isReady = followers.isReady(id) && (votes || probes.canServe(id));
        long unready = lasted(unreadySince, id, !isReady, now);
        long silence = lasted(silentSince, id, followers.lag(id) < 0, now);
        // A learner that installs a large snapshot answers only probes.
        if (silence > graceNanos && (votes || probes.isMissing(id))) {
            return Health.GONE;
        }
        if (unready < 0) {
            return Health.READY;
        }
        // A leaving voter waits that long in all, however many learners join meanwhile.
        boolean isLate =
                !votes && leavingSince.values().stream().anyMatch(it -> now - it > DOWN_NANOS);
        return isLate || unready > Math.min(graceNanos, DOWN_NANOS) ? Health.DOWN : Health.UNSURE;
    }

    /// For how long a condition has held for a member, or -1 if it does not.
    private static long lasted(Map<String, Long> since, String id, boolean holds, long now) {
        if (holds) {
            return now - since.computeIfAbsent(id, first -> now);
        }
        since.remove(id);
        return -1;
    }

    private void carryOut(AutopilotPlanner.Step step, Membership before, List<Peer> applicants) {
        try {
            switch (step) {
                case AutopilotPlanner.HandOver(String to) -> membership.transfer(to);
                case AutopilotPlanner.Change change ->
                        membership.change(before, after(change, before, applicants));
            }
            hasNews = true;
        } catch (ConcordException e) {
            LOG.log(System.Logger.Level.INFO, "The autopilot will plan again: {0}", e.getMessage());
        } finally {
            isBusy = false;
        }
    }

    private static Membership after(
            AutopilotPlanner.Change change, Membership before, List<Peer> applicants) {
        List<RaftPeer> all =
                Stream.concat(before.all().stream(), applicants.stream().map(Peer::toRaftPeer))
                        .toList();
        return new Membership(
                all.stream().filter(it -> change.voters().contains(Membership.name(it))).toList(),
                all.stream().filter(it -> change.learners().contains(Membership.name(it))).toList(),
                before.metadata().deciding(new Quorum.Decision(Instant.now(), change.reason())));
    }
}
