package concord.core.member;

import concord.core.ClusterSettings;
import concord.core.CompressionStatistics;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Consistency;
import concord.core.Delete;
import concord.core.Member;
import concord.core.Quorum;
import concord.core.Role;
import concord.core.Settings;
import concord.core.Status;
import concord.core.auth.Access;
import concord.core.auth.Token;
import concord.core.backup.BackupSchedule;
import concord.core.backup.FirstHistory;
import concord.core.backup.FirstRestore;
import concord.core.backup.LocalBackups;
import concord.core.command.Command;
import concord.core.engine.Engine;
import concord.core.engine.MemoryBounds;
import concord.core.facade.AccessFacade;
import concord.core.facade.OpenMember;
import concord.core.guard.Caller;
import concord.core.guard.Gate;
import concord.core.guard.LoginLimit;
import concord.core.guard.Logins;
import concord.core.guard.RootToken;
import concord.core.guard.RootTokenFile;
import concord.core.guard.TokenRate;
import concord.core.log.QueuedLogger;
import concord.core.machine.StoreMachine;
import concord.core.observe.Observers;
import concord.core.observe.ObservingHandler;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.spi.Arrival;
import concord.core.spi.Certificates;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.OperatorPage;
import concord.core.spi.PeerReport;
import concord.core.spi.Principal;
import concord.core.spi.RequestObserver;
import concord.core.spi.StoreMemory;
import concord.core.spi.Surroundings;
import concord.core.spi.Vitals;
import concord.core.store.Calls;
import concord.core.store.Compressor;
import concord.core.store.FullStoreLog;
import concord.core.store.LocalHandler;
import concord.core.store.Ticker;
import concord.core.thread.VitalThreads;
import concord.core.value.RootSecret;
import concord.core.watch.WatchDispatcher;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// The running parts of a member, and the chain that each request passes: observed, authorised,
/// executed.
public final class LocalMember implements OpenMember {

    /// Opens the engine that replicates commands.
    @FunctionalInterface
    public interface EngineMaker {

        /// Opens one over the state machine.
        ///
        /// @throws ConcordException.OpenFailed if it cannot be opened
        Engine open(Settings settings, StoreMachine machine, Observer observer);
    }

    private static final Supplier<Optional<Token>> WITHOUT_TOKEN = Optional::empty;

    private final Settings settings;
    private final Observers observers;
    private final Servers servers;
    private final StoreMachine machine;
    private final Engine engine;
    private final Ticker ticker;
    private final WatchDispatcher watches;
    private final BackupSchedule schedule;
    private final Compressor compressor;
    private final Context context;
    private final Calls calls;
    private final LocalHandler local;
    private final Access access;
    private final Logins logins;
    private final RootToken rootToken;
    private final Thread readinessLog;
    private final Thread cutOffCheck;

    /// Opens a member.
    ///
    /// @param directory where the root token is written; none for a member in memory
    /// @throws ConcordException.OpenFailed if it cannot be opened
    public LocalMember(
            Settings settings,
            Observers observers,
            Surroundings surroundings,
            Optional<Path> directory,
            EngineMaker engineMaker) {
        boolean auth = settings.get(Settings.AUTH_ENABLED);
        Optional<String> chosen =
                auth
                        ? surroundings.rootToken().flatMap(it -> RootSecret.checked(it, directory))
                        : Optional.empty();
        this.settings = settings;
        this.observers = observers;
        this.servers = new Servers(settings, observers);
        this.machine = new StoreMachine();
        this.engine = engineMaker.open(settings, machine, observers);
        this.ticker = new Ticker(machine, engine, settings);
        this.watches = new WatchDispatcher(machine, new VitalThreads(engine::stop));
        observers.onFailure(watches::fail);
        this.compressor = new Compressor(settings);
        this.context = Context.of(settings);
        FullStoreLog full = new FullStoreLog(this::memory, QueuedLogger.named("concord"));
        machine.onApplied(full::applied);
        this.calls = new Calls(engine, machine, settings).onOverload(full::refused);
        completeRestore();
        LocalBackups backups =
                new LocalBackups(
                        calls,
                        context,
                        machine,
                        settings,
                        Concord.version(),
                        observers::on,
                        surroundings.wallClock());
        if (directory.isPresent()) {
            backups.deleteLeftovers();
        }
        try { // before anything can write to the store or back it up
            System.Logger log = QueuedLogger.named("concord");
            if (settings.get(Settings.BACKUP_RESTORE_IF_EMPTY)) {
                new FirstRestore(backups, calls, machine, settings, log).run();
            }
            if (settings.get(ClusterSettings.AUTOPILOT) && directory.isPresent()) {
                new FirstHistory(calls, machine, settings).begin(log);
            }
        } catch (Throwable e) {
            boolean wasInterrupted = Thread.interrupted(); // the member must still leave
            closeStore();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
            throw e;
        }
        this.schedule =
                new BackupSchedule(
                        backups, calls, machine, settings, observers::on, surroundings.wallClock());
        schedule.start();
        this.local =
                new LocalHandler(
                        machine,
                        calls,
                        watches,
                        compressor,
                        settings,
                        backups,
                        observers.trail(),
                        surroundings.wallClock(),
                        this::status,
                        this::memory);
        this.access = access(local, Arrival.EMBEDDED, Optional.empty(), WITHOUT_TOKEN);
        String node = settings.get(Settings.NODE_ID);
        this.logins =
                new Logins(
                        node,
                        calls,
                        context,
                        new Gate(machine, local.tokens()),
                        new LoginLimit(surroundings::nanoTime),
                        new TokenRate(settings.get(Settings.TOKEN_RATE), surroundings::nanoTime),
                        observers::on);
        this.rootToken =
                new RootToken(
                        node,
                        local.tokens(),
                        local.requirement(),
                        context,
                        chosen,
                        directory.map(RootTokenFile::new),
                        observers::on);
        if (ClusterSettings.isStandalone(settings)) {
            rootToken.await(); // a store that is closed at once must remember it too
        }
        this.readinessLog =
                new ReadinessLog(node, QueuedLogger.named("concord"))
                        .follow(() -> engine.status().problem().or(observers::fault));
        this.cutOffCheck = new CutOffCheck(calls, context, watches).start();
    }

    /// The member as a caller with a token may use it, observed.
    private Access restricted(Caller caller, Arrival arrival) {
        return access(
                logins.guard(local, caller),
                arrival,
                Optional.of(caller.token()),
                () -> Optional.of(caller.token()));
    }

    private Access access(
            Handler handler,
            Arrival arrival,
            Optional<Token> token,
            Supplier<Optional<Token>> caller) {
        Handler observed =
                observers
                        .seeing()
                        .<Handler>map(it ->
                                new ObservingHandler(
                                        handler, it.calledWith(token), arrival, calls.callbacks()))
                        .orElse(handler);
        return new AccessFacade(observed, context, caller);
    }

    @Override
    public Access access() {
        return access;
    }

    @Override
    public Access as(String token) {
        try {
            return restricted(logins.as(token), Arrival.EMBEDDED);
        } catch (ConcordException e) {
            refused(Arrival.EMBEDDED, Optional.empty(), e);
            throw e;
        }
    }

    @Override
    public boolean requiresLogin() {
        return settings.get(Settings.AUTH_ENABLED) || machine.attributes().requiresLogin();
    }

    @Override
    public boolean requiresTokens() {
        return local.requirement().holds();
    }

    @Override
    public Access admit(Optional<String> token, Arrival arrival) {
        if (!requiresLogin()) {
            Handler guarded = logins.guard(local, logins.anonymous(token));
            return access(guarded, arrival, Optional.empty(), WITHOUT_TOKEN);
        }
        return admit(arrival, remote -> logins.admit(token, remote));
    }

    @Override
    public Access admitAs(Supplier<Principal> principal, Arrival arrival) {
        return admit(arrival, remote -> logins.admit(principal, remote));
    }

    private Access admit(Arrival arrival, Function<SocketAddress, Caller> login) {
        SocketAddress remote =
                arrival.remote()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "a request from outside has a remote address"));
        Optional<Token> known = Optional.empty();
        try {
            Caller caller = login.apply(remote);
            Token valid = caller.token();
            known = Optional.of(valid);
            logins.count(valid);
            return restricted(caller, arrival);
        } catch (ConcordException e) {
            refused(arrival, known, e);
            throw e;
        }
    }

    private void refused(Arrival arrival, Optional<Token> token, ConcordException why) {
        observers
                .seeing()
                .ifPresent(it -> ObservingHandler.refused(it.calledWith(token), arrival, why));
    }

    @Override
    public List<String> serve(Concord concord) {
        return servers.start(concord);
    }

    @Override
    public RequestObserver requests() {
        return observers.seeingRequests();
    }

    @Override
    public void tlsLoaded(Certificates certificates) {
        observers.tlsLoaded(certificates);
    }

    @Override
    public List<OperatorPage> pages() {
        return observers.pages();
    }

    @Override
    public Settings settings() {
        return settings;
    }

    @Override
    public CompressionStatistics compression() {
        return compressor.statistics();
    }

    @Override
    public Status status() {
        Engine.EngineStatus raft = engine.status();
        StoreMachine.Counts counts = machine.counts();
        Optional<String> problem = raft.problem().or(observers::problem);
        return new Status(
                settings.get(Settings.NODE_ID),
                raft.role(),
                raft.leader(),
                raft.term(),
                raft.commitIndex(),
                raft.appliedIndex(),
                problem.isEmpty(),
                problem,
                counts.revision(),
                counts.keys(),
                counts.bytes());
    }

    @Override
    public long heldBytes() {
        return machine.heldBytes(0);
    }

    @Override
    public Vitals vitals() {
        long oldest = machine.oldestRevision();
        Status status = status();
        return new Vitals(
                status,
                oldest,
                machine.gap().place(status.revision()) - machine.gap().place(oldest),
                machine.historyBytes(),
                machine.expiredKeys(),
                watches.size(),
                watches.lag(),
                observers.trail().map(trail -> trail.counts()),
                membersIfLeader());
    }

    @Override
    public List<PeerReport> peerReports() {
        return engine.cluster() instanceof PeerReport.Source source
                ? source.peerReports()
                : List.of();
    }

    @Override
    public Quorum quorum() {
        return engine.quorum().orElseGet(() -> Quorum.alone(settings.get(Settings.NODE_ID)));
    }

    @Override
    public List<String> alarms() {
        return engine.alarms();
    }

    @Override
    public StoreMemory memory() {
        MemoryBounds bounds = engine.bounds(MemoryBounds.of(settings));
        return new StoreMemory(machine.heldBytes(bounds.historyBytes()), bounds.storeBytes());
    }

    @Override
    public long logMemoryBytes() {
        return engine.logMemoryBytes();
    }

    @Override
    public void warmUp(int rounds) {
        // This takes the path of all writes of a key, even in a full store. No key has that
        // version.
        Delete nothing = Delete.of("warm-up").when(Condition.version(Long.MAX_VALUE));
        for (int round = 0; round < rounds; round++) {
            calls.write(new Command.Write(nothing), reply -> reply, context.timeout());
            calls.awaitBarrier(context.reading(Consistency.STRONG));
        }
    }

    /// Callers should not see the revision and the TTLs that a restored directory has from its
    /// file.
    private void completeRestore() {
        if (machine.awaitsFirstEntry() && engine.status().leader().isPresent()) {
            try {
                calls.write(new Command.Tick(0), reply -> reply, context.timeout());
            } catch (ConcordException e) {
                // the next leader's first tick completes it
            }
        }
    }

    private List<Member> membersIfLeader() {
        if (engine.status().role() != Role.LEADER) {
            return List.of();
        }
        try {
            return engine.cluster().members();
        } catch (ConcordException e) {
            return List.of(); // the leader has changed
        }
    }

    /// Stops in order: accepted writes are finished first, and the observers are closed last.
    @Override
    public void stop() {
        servers.close();
        readinessLog.interrupt();
        cutOffCheck.interrupt();
        rootToken.close();
        schedule.close();
        closeStore();
        local.attachments().close();
        observers.on(new Event.Closed(settings.get(Settings.NODE_ID)));
        observers.close();
    }

    private void closeStore() {
        watches.close();
        ticker.close();
        engine.close();
        calls.callbacks().close();
    }
}
