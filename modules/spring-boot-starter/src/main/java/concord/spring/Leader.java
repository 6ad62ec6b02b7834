package concord.spring;

import static java.lang.System.Logger.Level.INFO;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Store;
import concord.core.recipe.Candidacy;
import concord.core.recipe.Claim;
import concord.core.recipe.Election;
import concord.core.recipe.LeaderWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// This instance's part in the election of one leader among the application's instances.
///
/// ```java
/// @Component
/// class Reminders {
///     private final Leader leader;
///
///     Reminders(Leader leader) {
///         this.leader = leader;
///     }
///
///     @Scheduled(fixedRate = 60_000)
///     void send() {
///         leader.runIfLeader(token -> System.out.println("sending reminders"));
///     }
/// }
/// ```
///
/// - It is thread-safe. Only [#current] throws if the store is unreachable.
/// - **A former leader may still be working when the next one begins,** so send the fencing token
///   with each write, as [concord.core.recipe.Lock] shows.
/// - The application does not start until its properties say where the store runs, and name the
///   election if the store is shared.
///
/// The instance campaigns from the start of the context to its stop, if it injects this bean, has a
/// [WhileLeader] method, or sets `concord.leader.enabled`. With `concord.leader.only-when-ready`,
/// it campaigns only while the application accepts traffic.
///
/// @since 0.2.0
public final class Leader {

    static final String ROLE = "${concord.leader.role:${spring.application.name:}}";

    private static final System.Logger LOG = System.getLogger("concord");

    /// Is called when a leadership begins and when it ends, on one thread.
    interface Listener {
        void changed(Leader leader, boolean leads);
    }

    final Participation participation;

    private final Store store;
    private final String role;
    private final Duration ttl;
    private final Listener listener;

    @GuardedBy("this")
    private final List<LeaderWork> works = new ArrayList<>();

    /// Whether the context runs, and the application needs a leader.
    @GuardedBy("this")
    private boolean isRunning;

    @GuardedBy("this")
    private boolean isReady = true;

    /// The last candidacy, which may have left.
    @GuardedBy("this")
    private Optional<Candidacy> candidacy = Optional.empty();

    /// @param check throws if this instance must not campaign
    Leader(Store store, String role, Duration ttl, Listener listener, Runnable check) {
        this.participation = new Participation(Claim.Kind.ELECTION, check, this::nominate);
        this.store = store;
        this.role = role;
        this.ttl = ttl;
        this.listener = listener;
    }

    private synchronized Optional<Candidacy> candidacy() {
        return candidacy;
    }

    /// Returns the name of the election.
    public String role() {
        return role;
    }

    /// Returns whether this instance leads, as far as it knows. The leadership can end right after
    /// the call.
    ///
    /// After a pause or a partition, it turns false by this instance's own clock before another can
    /// lead. If the leader's key is deleted, its lease revoked or the store restored, **another
    /// instance can lead first.** It then turns false within one TTL, and usually at once. Only the
    /// [#token] protects a resource in every case.
    public boolean isLeader() {
        return token().isPresent();
    }

    /// Returns the fencing token while this instance leads, and otherwise empty. It is greater than
    /// that of every previous leader unless the store has lost its data: see
    /// [concord.core.recipe.Lock].
    public OptionalLong token() {
        return candidacy().map(Candidacy::token).orElse(OptionalLong.empty());
    }

    /// Reads the leader's identity, `PID@HOST`, from the store. The leader can change right after
    /// the call, so do not use it to decide whether you may work.
    ///
    /// @throws concord.core.ConcordException if the read fails
    public Optional<String> current() {
        return election().leader();
    }

    /// Runs work on this thread if this instance leads, and interrupts it when the leadership ends.
    ///
    /// @return whether the work was started
    public boolean runIfLeader(LeaderWork work) {
        return candidacy().map(it -> it.runIfLeader(work)).orElse(false);
    }

    /// Runs work during this and every later leadership, as [WhileLeader] does.
    public synchronized void whileLeader(LeaderWork work) {
        works.add(work);
        candidacy.ifPresent(it -> it.whileLeader(work));
    }

    /// Ends the current leadership, if any, and campaigns again behind the other instances.
    public void resign() {
        candidacy().ifPresent(Candidacy::resign);
    }

    /// Returns 1 while this instance leads, 0 while it only wants to lead, and otherwise NaN.
    double leading() {
        boolean leads = isLeader();
        synchronized (this) {
            return !isRunning ? Double.NaN : leads ? 1 : 0;
        }
    }

    /// Why this instance is out of the election although it wants to lead.
    synchronized Optional<String> problem() {
        if (isRunning && !isReady) {
            return Optional.of(
                    "This instance does not accept traffic, and concord.leader.only-when-ready"
                            + " is set. It campaigns once it is ready.");
        }
        return participation.refusal().or(() -> candidacy.flatMap(Candidacy::problem));
    }

    /// Is not kept in a field, since a store may refuse elections that the application never uses.
    private Election election() {
        return new Election(store, role, ttl);
    }

    synchronized void setRunning(boolean runs) {
        isRunning = runs;
        participation.want(isRunning && isReady);
    }

    synchronized void setReady(boolean ready) {
        isReady = ready;
        participation.want(isRunning && isReady);
    }

    private synchronized Candidacy nominate() {
        Candidacy next = election().nominate(Claim.thisProcess(), this::won, this::lost);
        works.forEach(next::whileLeader);
        candidacy = Optional.of(next);
        return next;
    }

    private void won(long token) {
        var _ = candidacy(); // waits until nominate() has returned
        LOG.log(INFO, "This instance leads '" + role + "', with the fencing token " + token);
        listener.changed(this, true);
    }

    private void lost() {
        LOG.log(INFO, "This instance has stopped leading '" + role + "'");
        listener.changed(this, false);
    }
}
