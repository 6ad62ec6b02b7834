package concord.core.observe;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.audit.AuditTrail;
import concord.core.log.QueuedLogger;
import concord.core.spi.Certificates;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.ObserverProvider;
import concord.core.spi.OperatorPage;
import concord.core.spi.RequestObserver;
import concord.core.spi.TraceContext;
import concord.core.value.Starting;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// All observers of a member as one.
///
/// Any thread may call it. The threads that start or run a server write the state of the ports.
public final class Observers implements Observer {

    private final List<Observer> all;
    private final Optional<Operations> operations;
    private final RequestObserver requests;
    private final List<OperatorPage> pages;
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private volatile boolean lacksPort;
    private volatile Optional<String> lostPort = Optional.empty();

    /// @param all the observers, in the order in which they are called
    public Observers(List<Observer> all) {
        this.all = List.copyOf(all);
        this.operations = Operations.of(this.all);
        this.requests =
                this.all.stream()
                        .flatMap(observer -> observer.requests().stream())
                        .reduce(RequestPair::new)
                        .orElse(RequestObserver.NONE);
        this.pages = this.all.stream().flatMap(observer -> observer.page().stream()).toList();
    }

    /// Opens the observers of the linked modules in addition to the given ones. The log comes last,
    /// because its lines show the term that another observer records. A failure leaves the given
    /// ones open.
    public static Observers open(Settings settings, List<Observer> given, boolean isDurable) {
        List<Observer> all = new ArrayList<>(given);
        try {
            ServiceLoader.load(ObserverProvider.class)
                    .forEach(provider -> all.add(provider.open(settings)));
            all.add(new LogObserver(isDurable && isOperated(settings) ? Level.INFO : Level.DEBUG));
            return new Observers(all);
        } catch (Throwable e) {
            all.stream().skip(given.size()).forEach(Observer::close);
            throw e;
        }
    }

    /// Whether a durable member has an operator: it is in a cluster, or it is the server, which
    /// declares `log.level`. Any other member is a detail of its application.
    private static boolean isOperated(Settings settings) {
        return !ClusterSettings.isStandalone(settings)
                || Settings.known().stream().anyMatch(it -> it.name().equals("log.level"));
    }

    /// Combines two observers. The second one's trace context wins, if it has one.
    private record RequestPair(RequestObserver one, RequestObserver other)
            implements RequestObserver {

        @Override
        public Observation begin(Request request) {
            Observation first = one.begin(request);
            Observation second = other.begin(request);
            return new Observation() {
                @Override
                public TraceContext trace() {
                    TraceContext trace = second.trace();
                    return trace.isPresent() ? trace : first.trace();
                }

                @Override
                public void ended(String status) {
                    first.ended(status);
                    second.ended(status);
                }
            };
        }
    }

    @Override
    public void on(Event event) {
        tellSafely(observer -> observer.on(event));
        if (event instanceof Event.Failed failed) {
            failure.complete(failed.reason());
        }
    }

    @Override
    public void logSynced(long nanos) {
        tellSafely(observer -> observer.logSynced(nanos));
    }

    /// An observer's failure would end the member's thread that calls it, or pass for that of the
    /// disk.
    private void tellSafely(Consumer<Observer> signal) {
        for (Observer observer : all) {
            try {
                signal.accept(observer);
            } catch (Throwable e) {
                QueuedLogger.named("concord").log(Level.WARNING, "An observer has failed.", e);
            }
        }
    }

    @Override
    public void tlsLoaded(Certificates certificates) {
        tellSafely(observer -> observer.tlsLoaded(certificates));
    }

    @Override
    public void phaseChanged(String description) {
        tellSafely(observer -> observer.phaseChanged(description));
    }

    /// Calls a listener with the reason when the member has stopped by itself.
    public void onFailure(Consumer<String> listener) {
        var _ = failure.thenAcceptAsync(listener, Thread.ofPlatform().daemon()::start);
    }

    @Override
    public Optional<String> problem() {
        return problems().findFirst();
    }

    /// The [#problem], unless it is a normal step of the start.
    public Optional<String> fault() {
        return problems().filter(it -> !it.equals(Starting.PORTS)).findFirst();
    }

    private Stream<String> problems() {
        Optional<String> port =
                lostPort.or(() -> lacksPort ? Optional.of(Starting.PORTS) : Optional.empty());
        return Stream.concat(all.stream().flatMap(it -> it.problem().stream()), port.stream());
    }

    /// Makes the member not ready while its servers start.
    public void lacksPort(boolean lacks) {
        lacksPort = lacks;
    }

    /// Makes the member not ready for good, because one of its servers has ended.
    public void lostPort(String why) {
        lostPort = Optional.of(why);
    }

    @Override
    public void serving(Concord concord) {
        all.forEach(observer -> observer.serving(concord));
    }

    /// The observers of operations, if there are any.
    public Optional<Operations> seeing() {
        return operations;
    }

    /// The first trail that one of them writes.
    @Override
    public Optional<AuditTrail> trail() {
        return all.stream().flatMap(observer -> observer.trail().stream()).findFirst();
    }

    /// The observers of HTTP and gRPC requests; a no-op if there are none.
    public RequestObserver seeingRequests() {
        return requests;
    }

    /// The operator pages of all observers.
    public List<OperatorPage> pages() {
        return pages;
    }

    @Override
    public void close() {
        closeAllBut(0);
    }

    /// Closes all but the first few, which were given.
    public void closeAllBut(int given) {
        all.subList(given, all.size()).reversed().forEach(Observer::close);
    }
}
