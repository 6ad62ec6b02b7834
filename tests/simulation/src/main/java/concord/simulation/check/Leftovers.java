package concord.simulation.check;

import concord.raft.wire.PeerCall;
import concord.simulation.Holder;
import concord.simulation.kernel.SimulatedProcess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Lists what one process still holds without a need. Each thing may take a moment to end, so the
/// callers ask again.
public final class Leftovers {

    /// These threads belong to the application, the checks or the whole process, and may outlast a
    /// member.
    private static final Pattern NOT_OF_MEMBER =
            Pattern.compile("|probe|concord-(keep\\b|log-lines|candidate|config|follow|lost).*");

    /// These end with the call or the recipe that has started them.
    private static final Pattern OF_A_CALL =
            Pattern.compile("|concord-(candidate|config|follow|lost|publish|gate).*");

    private final SimulatedProcess process;
    private final Map<String, List<Object>> holders = new HashMap<>();

    public Leftovers(SimulatedProcess process) {
        this.process = process;
    }

    /// Follows an instance of a [Holder].
    public void add(Object holder) {
        holders.computeIfAbsent(
                        holder.getClass().getName().replace('.', '/'), _ -> new ArrayList<>())
                .add(holder);
    }

    private Stream<Object> all(Holder kind) {
        return holders.getOrDefault(kind.type(), List.of()).stream();
    }

    /// All that must be gone once the application has ended its calls.
    ///
    /// @param slots those that the process has for each queue
    public List<String> ofCalls(int slots) {
        List<String> left = new ArrayList<>(threads(OF_A_CALL.asMatchPredicate()));
        if (all(Holder.SLOTS).anyMatch(it -> Peek.at(it, "free", Integer.class) != slots)) {
            left.add("a slot of a queue");
        }
        if (all(Holder.ELECTION_TIMER)
                .filter(it -> Peek.at(it, "isRunning", Boolean.class))
                .anyMatch(it -> !isIdle(Peek.at(it, "outstandingOp", Number.class)))) {
            left.add("a hold on the election timer");
        }
        for (Holder kind : Holder.values()) {
            for (String field : kind.fields()) {
                if (!all(kind)
                        .flatMap(it -> Peek.find(it, field).stream())
                        .allMatch(Leftovers::isIdle)) {
                    left.add(kind.type() + "." + field);
                }
            }
        }
        return left;
    }

    private static boolean isIdle(Object value) {
        return switch (value) {
            case Number count -> count.longValue() == 0;
            case Collection<?> elements -> elements.isEmpty();
            case Map<?, ?> table -> table.isEmpty();
            case Future<?> task -> task.isDone();
            default -> false;
        };
    }

    /// The watches of holders that have released or lost their keys.
    public List<String> ofHolders() {
        return all(Holder.KEY_WATCH)
                .filter(it ->
                        Peek.find(it, "watcher")
                                .filter(watch -> Peek.find(watch, "end").isEmpty())
                                .isPresent())
                .filter(it ->
                        Peek.at(Peek.at(it, "lease", Object.class), "end", Future.class).isDone())
                .map(it -> "the watch of " + Peek.at(it, "key", Object.class))
                .toList();
    }

    /// The streams and appenders that the member's role does not call for.
    public List<String> ofRoles(boolean leads) {
        long appenders =
                all(Holder.APPENDER).filter(it -> !Peek.at(it, "hasEnded", Boolean.class)).count();
        Map<PeerCall, Long> allowed =
                leads
                        ? Map.of(PeerCall.APPEND, 2 * appenders, PeerCall.SNAPSHOT, appenders)
                        : Map.of(PeerCall.PROPOSE, 1L);
        List<PeerCall> open = all(Holder.OUTGOING_CALLS).flatMap(Leftovers::streams).toList();
        return Stream.concat(
                        Stream.of("an appender").filter(_ -> !leads && appenders > 0),
                        open.stream()
                                .distinct()
                                .filter(it ->
                                        Collections.frequency(open, it)
                                                > allowed.getOrDefault(it, 0L))
                                .map(it -> "a stream for " + it))
                .toList();
    }

    private static Stream<PeerCall> streams(Object connection) {
        Map<?, ?> calls = Peek.at(connection, "open", Map.class);
        return calls.values().stream()
                .filter(it -> it.getClass().getSimpleName().equals("Stream"))
                .map(it -> Peek.at(it, "kind", PeerCall.class));
    }

    /// The threads that must end with the member.
    ///
    /// @param isIdle whether the application has ended its calls, so that all threads count
    public List<String> ofMember(boolean isIdle) {
        return threads(it -> isIdle || !NOT_OF_MEMBER.matcher(it).matches());
    }

    /// Leaves out the main thread.
    private List<String> threads(Predicate<String> counts) {
        return process.threads().stream()
                .skip(1)
                .map(Thread::getName)
                .filter(counts)
                .map(it -> "the thread '" + it + "'")
                .toList();
    }
}
