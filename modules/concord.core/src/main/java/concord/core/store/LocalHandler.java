package concord.core.store;

import concord.core.Backups;
import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Index;
import concord.core.Key;
import concord.core.Lease;
import concord.core.Lifetime;
import concord.core.Settings;
import concord.core.Status;
import concord.core.WriteOutcome;
import concord.core.audit.AuditTrail;
import concord.core.auth.AccessRole;
import concord.core.command.AccessCommand;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.machine.StoreMachine;
import concord.core.request.AccessRequest;
import concord.core.request.Attachments;
import concord.core.request.AuditRequest;
import concord.core.request.BackupRequest;
import concord.core.request.Changed;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.request.HoldRequest;
import concord.core.request.IndexRequest;
import concord.core.request.KeyRequest;
import concord.core.request.LeaseRequest;
import concord.core.request.MemberRequest;
import concord.core.request.ProtocolRequest;
import concord.core.request.Request;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.core.spi.StoreMemory;
import concord.core.watch.WatchDispatcher;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Executes requests on the local member, without access checks.
public final class LocalHandler implements Handler {

    /// Clocks always differ a little, which should not make the date of an expiry flicker.
    static final Duration SMALLEST_CLOCK_GAP = Duration.ofSeconds(2);

    /// A draft starts again when a duplicate is written, or a call with another definition meets
    /// it.
    private static final int PASSES_OF_A_DRAFT = 3;

    private final InstantSource wallClock;
    private final StoreMachine machine;
    private final Calls calls;
    private final WatchDispatcher watches;
    private final LocalKeys keys;
    private final LocalTokens tokens;
    private final TokenRequirement requirement;
    private final Backups backups;
    private final Optional<AuditTrail> trail;
    private final Supplier<Status> status;
    private final Supplier<StoreMemory> memory;

    /// It guards no field, and lets one new index be charged at a time.
    private final Lock creating = new ReentrantLock();

    private final Attachments attachments = new Attachments();

    /// @param trail the audit trail, if enabled
    /// @param status supplies the member's status
    public LocalHandler(
            StoreMachine machine,
            Calls calls,
            WatchDispatcher watches,
            Compressor compressor,
            Settings settings,
            Backups backups,
            Optional<AuditTrail> trail,
            InstantSource wallClock,
            Supplier<Status> status,
            Supplier<StoreMemory> memory) {
        this.wallClock = wallClock;
        this.machine = machine;
        this.calls = calls;
        this.watches = watches;
        this.keys = new LocalKeys(machine, calls, watches, compressor, settings);
        this.tokens = new LocalTokens(calls, machine, this::now, wallClock);
        this.requirement =
                new TokenRequirement(calls, machine, settings.get(Settings.AUTH_ENABLED));
        this.backups = backups;
        this.trail = trail;
        this.status = status;
        this.memory = memory;
    }

    /// The time that keys expire by.
    public Instant now() {
        return Instant.ofEpochMilli(Math.max(machine.timeMillis(), calls.engine().timeMillis()));
    }

    private Duration clockGap() {
        Duration gap = Duration.ofMillis(wallClock.millis() - now().toEpochMilli());
        return gap.abs().compareTo(SMALLEST_CLOCK_GAP) < 0 ? Duration.ZERO : gap;
    }

    /// The tokens, for checking them and for creating the root token.
    public LocalTokens tokens() {
        return tokens;
    }

    /// Whether tokens are required.
    public TokenRequirement requirement() {
        return requirement;
    }

    @Override
    public Optional<Entry> read(Key key, Context context) {
        return keys.read(key, context);
    }

    @Override
    @SuppressWarnings("unchecked") // each request is answered by what it says
    public <R> R handle(Request<R> request, Context context) {
        return (R) answer(request, context);
    }

    @Override
    @SuppressWarnings("unchecked") // as above
    public <R> CompletableFuture<R> begin(Request.Pipelined<R> request, Context context) {
        return (CompletableFuture<R>) keys.begin(request, context);
    }

    @Override
    public Attachments attachments() {
        return attachments;
    }

    @Override
    public boolean hasEnded() {
        return watches.hasEnded();
    }

    private Object answer(Request<?> request, Context context) {
        return switch (request) {
            case KeyRequest<?> key -> keys.answer(key, context);
            case HoldRequest<?> hold -> keys.answer(hold.write(), context);
            case LeaseRequest<?> lease -> answer(lease, context);
            case IndexRequest<?> index -> answer(index, context);
            case AccessRequest<?> access -> answer(access, context);
            case MemberRequest<?> member -> answer(member);
            case BackupRequest<?> backup -> answer(backup, context);
            case AuditRequest<?> audit -> answer(audit);
            case ProtocolRequest<?> protocol -> answer(protocol, context);
        };
    }

    private Object answer(ProtocolRequest<?> request, Context context) {
        return switch (request) {
            case ProtocolRequest.Inspect(var txn) -> keys.inspect(txn, context);
            case ProtocolRequest.OpenSession(long previous) -> openSession(previous, context);
            case ProtocolRequest.GetRevision getRevision -> upToDate(context).counts().revision();
            case ProtocolRequest.IsDiskFull isDiskFull -> calls.engine().isDiskFull();
            case ProtocolRequest.ListSeats listSeats -> seats(context);
            case ProtocolRequest.ChangeSeat(var change, var seat) ->
                    done(() -> seating().change(change, seat));
            case ProtocolRequest.GetAttribute(String name) ->
                    upToDate(context).attributes().get(name);
            case ProtocolRequest.SetAttribute set ->
                    change(new Command.SetAttribute(set.name(), set.next()), context);
        };
    }

    /// The id cannot be guessed, because it gives access to the session's replies.
    private long openSession(long previous, Context context) {
        var open =
                new Command.OpenSession(new SecureRandom().nextLong(1, Long.MAX_VALUE), previous);
        return calls.write(open, reply -> ((Reply.SessionOpened) reply).id(), context);
    }

    private Object answer(LeaseRequest<?> request, Context context) {
        return switch (request) {
            case LeaseRequest.Grant(Duration ttl) ->
                    lease(new Command.Grant(Lifetime.checked(ttl).toMillis()), context);
            case LeaseRequest.GrantChosen(long id, Duration ttl) ->
                    lease(new Command.GrantChosen(id, Lifetime.checked(ttl).toMillis()), context);
            case LeaseRequest.GrantAndPut(Duration ttl, var put) ->
                    keys.grantAndPut(ttl, put, context);
            case LeaseRequest.KeepAlive(long id) -> lease(new Command.KeepAlive(id), context);
            case LeaseRequest.Revoke(long id) -> change(new Command.Revoke(id), context);
            case LeaseRequest.Get(long id) -> upToDate(context).lease(id);
            case LeaseRequest.Keys(long id) -> upToDate(context).keysOf(id);
            case LeaseRequest.ListAll listAll -> upToDate(context).leases();
        };
    }

    private Lease lease(Command command, Context context) {
        return calls.write(command, reply -> ((Reply.Leased) reply).lease(), context);
    }

    private Object answer(IndexRequest<?> request, Context context) {
        return switch (request) {
            case IndexRequest.Create(Index index) -> create(index, context);
            case IndexRequest.Drop(String name) -> change(new Command.DropIndex(name), context);
            case IndexRequest.Get(String name) ->
                    upToDate(context).indexes().stream()
                            .filter(index -> index.name().equals(name))
                            .findFirst();
            case IndexRequest.ListAll listAll -> upToDate(context).indexes();
            case IndexRequest.LookUp(var name, var from, var to, var revision) ->
                    keys.stream(revision, context, view -> view.cursor(name, from, to));
        };
    }

    /// A new index is charged for the existing keys and the indexes being built, so this member
    /// must know them all. A draft is charged at its first step, so the others need no lock.
    private Changed create(Index index, Context context) {
        creating.lock();
        try {
            calls.awaitBarrierToWrite(context);
            if (!index.unique() || !draft(index, context)) {
                return change(new Command.CreateIndex(index), context);
            }
        } finally {
            creating.unlock();
        }
        long steps = 1;
        while (steps < PASSES_OF_A_DRAFT * machine.stepsToIndex() && draft(index, context)) {
            steps++;
        }
        return change(new Command.CreateIndex(index), context);
    }

    /// Takes one step. Other writes go on between the steps, each of which has the timeout. They
    /// give no verdict, and so need no ticket.
    ///
    /// @return whether another step would get further
    private boolean draft(Index index, Context context) {
        try {
            boolean goesOn = change(new Command.DraftIndex(index), context.numbered(null)).any();
            if (goesOn && context.hasLeft().getAsBoolean()) {
                throw ConcordException.Timeout.ofUnsentWrite(context.timeout());
            }
            return goesOn;
        } catch (ConcordException e) {
            throw e.withOutcome(WriteOutcome.NOT_APPLIED);
        }
    }

    private Object answer(AccessRequest<?> request, Context context) {
        return switch (request) {
            case AccessRequest.CreateToken create -> tokens.create(create, context);
            case AccessRequest.GetToken(String id) -> tokens.get(id, context);
            case AccessRequest.ListTokens listTokens -> tokens.list(context);
            case AccessRequest.RevokeToken(String id) -> tokens.revoke(id, context);
            case AccessRequest.Disable disable -> requirement.lift(context);
            case AccessRequest.PutRole(AccessRole role, var expected) ->
                    change(new AccessCommand.PutRole(role, expected), context);
            case AccessRequest.GetRole(String name) ->
                    Optional.ofNullable(upToDate(context).access().role(name));
            case AccessRequest.ListRoles listRoles -> upToDate(context).access().allRoles();
            case AccessRequest.DropRole(String name) -> dropRole(name, context);
        };
    }

    private Changed dropRole(String name, Context context) {
        if (AccessRole.isBuiltIn(name)) {
            throw new ConcordException.InvalidRequest(
                    "role '" + name + "' is built in and cannot be removed");
        }
        return change(new AccessCommand.DropRole(name), context);
    }

    private List<Seat> seats(Context context) {
        if (context.consistency() != Consistency.EVENTUAL) { // a stopped member still has its id
            calls.awaitBarrier(context);
        }
        return calls.engine() instanceof Seating seating
                ? seating.seats()
                : List.of(Seat.alone(status.get().node()));
    }

    private Seating seating() {
        if (calls.engine() instanceof Seating seating) {
            return seating;
        }
        throw new ConcordException.InvalidRequest(
                "a store in memory cannot have other members; open it with a data.dir");
    }

    private Object answer(MemberRequest<?> request) {
        Cluster cluster = calls.engine().cluster();
        return switch (request) {
            case MemberRequest.GetStatus getStatus -> status.get();
            case MemberRequest.GetTime getTime -> now();
            case MemberRequest.GetClockGap getClockGap -> clockGap();
            case MemberRequest.GetMemory getMemory -> Optional.of(memory.get());
            case MemberRequest.GetIdentity getIdentity -> cluster.identity();
            case MemberRequest.ListMembers listMembers -> cluster.members();
            case MemberRequest.Add(String id, String address, boolean votes) ->
                    done(
                            votes
                                    ? () -> cluster.add(id, address)
                                    : () -> cluster.addLearner(id, address));
            case MemberRequest.Remove(String id) -> done(() -> cluster.remove(id));
            case MemberRequest.Replace(String id, String newId, String address) ->
                    done(() -> cluster.replace(id, newId, address));
            case MemberRequest.Transfer(String id) -> done(() -> cluster.transfer(id));
            case MemberRequest.CompareStates states -> cluster.compareStates();
        };
    }

    private Object answer(BackupRequest<?> request, Context context) {
        return switch (request) {
            case BackupRequest.Create create -> backups.create();
            case BackupRequest.Download download -> backups.download();
            case BackupRequest.DownloadStored(String name) -> backups.download(name);
            case BackupRequest.ListAll listAll -> backups.list();
            case BackupRequest.Verify(String name) -> backups.verify(name);
            case BackupRequest.VerifyFile(var file) -> backups.verify(file);
            case BackupRequest.Restore(String name) -> backups.restore(name);
            case BackupRequest.RestoreFile(var file) -> backups.restore(file);
            case BackupRequest.ContinueAbove(long revision) ->
                    change(new Command.ContinueAbove(revision), context);
            case BackupRequest.CleanUp cleanUp -> backups.cleanup();
            case BackupRequest.CleanUpBut(int count, Duration age) -> backups.cleanup(count, age);
        };
    }

    private Object answer(AuditRequest<?> request) {
        return switch (request) {
            case AuditRequest.Find(var query, var focus) -> audit().query(query, focus);
            case AuditRequest.Tell tell ->
                    new Stories(machine, calls.engine(), trail).tell(tell, status.get().node());
            case AuditRequest.Export export -> audit().export();
            case AuditRequest.Verify(var known) -> audit().verify(known);
            case AuditRequest.GetStatistics statistics -> audit().statistics();
            case AuditRequest.Rotate rotate -> done(audit()::rotate);
            case AuditRequest.GetCounts getCounts -> audit().counts();
        };
    }

    private AuditTrail audit() {
        return trail.orElseThrow(() ->
                new ConcordException.NotFound(
                        "this member keeps no audit trail: set audit.enabled, with the"
                                + " module concord.audit linked"));
    }

    private static Changed done(Runnable change) {
        change.run();
        return Changed.DONE;
    }

    /// The machine once it has all that a read must see.
    private StoreMachine upToDate(Context context) {
        calls.awaitBarrier(context);
        return machine;
    }

    private Changed change(Command command, Context context) {
        return calls.write(command, LocalHandler::changed, context);
    }

    /// The count and revision of a reply.
    static Changed changed(Reply reply) {
        return switch (reply) {
            case Reply.Counted(long count, long revision) -> new Changed(count, revision);
            case Reply.Done(long revision) -> new Changed(1, revision);
            default -> throw new IllegalStateException("unexpected reply to a change: " + reply);
        };
    }
}
