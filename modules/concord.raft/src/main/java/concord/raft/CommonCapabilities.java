package concord.raft;

import concord.core.ConcordException;
import concord.raft.form.Capabilities;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/// What all members of the cluster can take: the newest format that all of them read, and the
/// smallest of their limits.
///
/// Members tell each other twice a second. What a member said last counts while it is down, as long
/// as this process lives. Of a member that this one has not heard since it started only the least
/// is known: it reads the format of the first release, and names no limits.
///
/// The format never goes back. Once all members read one, entries have it, and the log says so to
/// members that start later: a member that is to be added has to read it.
final class CommonCapabilities {

    private final Capabilities own;
    private final IntSupplier reached;
    private final Map<String, Capabilities> heard = new TreeMap<>();
    private Set<String> members = Set.of();
    private volatile Capabilities common;

    /// @param node this member's name
    /// @param own what it can take
    /// @param reached the newest format that the log has come to; may be asked on any thread
    CommonCapabilities(String node, Capabilities own, IntSupplier reached) {
        this.own = own;
        this.reached = reached;
        this.common = own.and(Capabilities.UNSAID);
        heard.put(node, own);
    }

    /// What this member can take.
    Capabilities own() {
        return own;
    }

    /// What all members can take, as far as it is known now.
    Capabilities now() {
        Capabilities now = common;
        return now.reading(Math.max(now.commandFormat(), reached.getAsInt()));
    }

    /// The members are these now, this one among them.
    synchronized void members(Collection<String> ids) {
        if (members.size() != ids.size() || !members.containsAll(ids)) {
            members = Set.copyOf(ids);
            update();
        }
    }

    /// A member has told what it can take. It may be one that is about to be added.
    synchronized void heard(String id, Capabilities told) {
        if (!told.equals(heard.put(id, told))) {
            update();
        }
    }

    private void update() {
        members.stream()
                .map(this::of)
                .reduce(Capabilities::and)
                .ifPresent(all ->
                        common =
                                all.reading(Math.max(all.commandFormat(), common.commandFormat())));
    }

    private Capabilities of(String id) {
        return heard.getOrDefault(id, Capabilities.UNSAID);
    }

    /// Refuses what came with a format of commands that a member does not read.
    void requireRead(int format) {
        if (format > now().commandFormat()) {
            throw new ConcordException.Unavailable(
                    "this needs command format "
                            + format
                            + ", but support for it is not yet confirmed by "
                            + lacking(format)
                            + ". Nothing was written; upgrade every member to the newest"
                            + " version, or remove it from the cluster");
        }
    }

    private synchronized String lacking(int format) {
        return members.isEmpty()
                ? "the other members"
                : members.stream()
                        .filter(id -> of(id).commandFormat() < format)
                        .sorted()
                        .collect(Collectors.joining(", "));
    }

    /// Refuses a member that is to be added and does not read what the others write.
    void requireReads(String id, Capabilities told) {
        int format = now().commandFormat();
        if (told.commandFormat() < format) {
            throw new ConcordException.InvalidRequest(
                    id
                            + " reads command formats up to "
                            + told.commandFormat()
                            + ", but this cluster writes "
                            + format
                            + ". Nothing was changed; start "
                            + id
                            + " with the version of the other members");
        }
        heard(id, told);
    }
}
