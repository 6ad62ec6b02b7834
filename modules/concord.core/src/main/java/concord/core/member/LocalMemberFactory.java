package concord.core.member;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Recovery;
import concord.core.Settings;
import concord.core.engine.EngineProvider;
import concord.core.engine.memory.MemoryEngine;
import concord.core.facade.MemberFactory;
import concord.core.facade.OpenMember;
import concord.core.machine.BackupFormat;
import concord.core.machine.StoreMachine;
import concord.core.observe.LogObserver;
import concord.core.observe.Observers;
import concord.core.request.JdkTimer;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.Surroundings;
import concord.core.value.RootSecret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// Chooses the engine of a [LocalMember], and opens the member with its observers.
public final class LocalMemberFactory implements MemberFactory {

    /// For [ServiceLoader].
    public LocalMemberFactory() {}

    @Override
    public Concord durable(
            Settings settings,
            List<Observer> observers,
            Surroundings surroundings,
            Function<OpenMember, Concord> facade) {
        EngineProvider provider = closingOnFailure(observers, LocalMemberFactory::durableEngine);
        Supplier<Concord> attempt =
                () ->
                        open(
                                checked(provider, settings),
                                observers,
                                surroundings,
                                Optional.of(settings.get(Settings.DATA_DIR)),
                                (all, machine, observer) ->
                                        provider.open(all, machine, observer, surroundings),
                                facade);
        return closingOnFailure(
                observers,
                () -> {
                    try {
                        return attempt.get();
                    } catch (ConcordException.OpenFailed refusal) {
                        if (!provider.startAfresh(settings, refusal, surroundings)) {
                            throw refusal;
                        }
                        return attempt.get();
                    }
                });
    }

    /// A refusal comes before the observers open, since the audit trail would create files.
    private static Settings checked(EngineProvider provider, Settings given) {
        Settings settings = provider.complete(given);
        provider.check(settings);
        return settings;
    }

    @Override
    public Concord inMemory(
            Settings settings,
            List<Observer> observers,
            Surroundings surroundings,
            Function<OpenMember, Concord> facade) {
        LocalMember.EngineMaker engine =
                (all, machine, observer) ->
                        new MemoryEngine(all, machine, observer::on, surroundings.wallClock());
        return closingOnFailure(
                observers,
                () -> open(settings, observers, surroundings, Optional.empty(), engine, facade));
    }

    /// Opens a member. If that fails, only the given observers stay open.
    private static Concord open(
            Settings chosen,
            List<Observer> given,
            Surroundings surroundings,
            Optional<Path> directory,
            LocalMember.EngineMaker engine,
            Function<OpenMember, Concord> facade) {
        Settings settings = RootSecret.implied(chosen, surroundings::rootToken);
        JdkTimer.start();
        Observers observers = Observers.open(settings, given, directory.isPresent());
        try {
            long start = System.nanoTime();
            Concord concord =
                    facade.apply(
                            new LocalMember(settings, observers, surroundings, directory, engine));
            observers.serving(concord);
            Duration taken = Duration.ofNanos(System.nanoTime() - start);
            observers.on(new Event.Opened(settings.get(Settings.NODE_ID), taken));
            return concord;
        } catch (Throwable e) {
            observers.closeAllBut(given.size());
            throw e;
        }
    }

    private static <T> T closingOnFailure(List<Observer> observers, Supplier<T> opening) {
        try {
            return opening.get();
        } catch (Throwable e) {
            observers.reversed().forEach(Observer::close);
            throw e;
        }
    }

    private static EngineProvider durableEngine() {
        return ServiceLoader.load(EngineProvider.class)
                .findFirst()
                .orElseThrow(() ->
                        new ConcordException.OpenFailed(
                                "no durable engine is linked: add the module concord.raft, or use"
                                        + " Concord.inMemory() for data that need not outlive the"
                                        + " process"));
    }

    @Override
    public Recovery recover(Settings settings, Set<String> lost) {
        StoreMachine machine = new StoreMachine();
        EngineProvider provider = durableEngine();
        EngineProvider.Recovered recovered;
        try (LogObserver log = new LogObserver()) {
            recovered =
                    provider.recover(
                            provider.complete(settings), lost, machine, log, Surroundings.REAL);
        }
        StoreMachine.Counts counts = machine.counts();
        return new Recovery(
                recovered.oldCluster(),
                recovered.newCluster(),
                recovered.index(),
                counts.revision(),
                counts.keys());
    }

    @Override
    public SortedMap<String, Integer> formats() {
        SortedMap<String, Integer> formats = new TreeMap<>();
        formats.put("backup", BackupFormat.VERSION);
        formats.put("command", StoreMachine.COMMAND_FORMAT);
        formats.put("snapshot", StoreMachine.SNAPSHOT_FORMAT);
        ServiceLoader.load(EngineProvider.class)
                .forEach(provider -> formats.putAll(provider.formats()));
        return formats;
    }
}
