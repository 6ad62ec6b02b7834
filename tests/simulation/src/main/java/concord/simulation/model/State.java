package concord.simulation.model;

import concord.core.Entry;
import concord.core.Index;
import concord.core.Key;
import concord.core.Lease;
import concord.core.Range;
import concord.core.auth.AccessRole;
import concord.core.auth.Permission;
import concord.core.auth.Token;
import concord.core.machine.StoreMachine;
import concord.core.machine.View;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// All that a store holds after a log entry.
///
/// @param time its log time
/// @param floor the oldest revision that can be read
/// @param tokens by their ids
public record State(
        long time,
        long floor,
        Keys keys,
        SortedMap<Long, Lease> leases,
        SortedMap<String, Index> indexes,
        SortedMap<String, Token> tokens,
        SortedMap<String, AccessRole> roles) {

    /// Reads what a member has.
    public static State of(StoreMachine machine) {
        NavigableMap<Key, Entry> entries = new TreeMap<>();
        try (View view = machine.view(OptionalLong.empty())) {
            view.page(Range.all()).entries().forEach(it -> entries.put(it.key(), it));
        }
        State state =
                new State(
                        machine.timeMillis(),
                        machine.oldestRevision(),
                        new Keys(machine.counts().revision(), entries),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        machine.access().ownRoles());
        machine.leases().forEach(it -> state.leases.put(it.id(), it));
        machine.indexes().forEach(it -> state.indexes.put(it.name(), it));
        machine.access().tokens().forEach((id, it) -> state.tokens.put(id, it.token()));
        return state;
    }

    public long revision() {
        return keys.revision();
    }

    /// The keys of a lease.
    public Stream<Entry> attachedTo(long lease) {
        return keys.entries().values().stream()
                .filter(it -> it.lease().equals(OptionalLong.of(lease)));
    }

    public boolean allows(String token, Permission permission, Key key) {
        return Stream.ofNullable(tokens.get(token))
                .flatMap(it -> it.roles().stream())
                .flatMap(it -> Stream.ofNullable(roles.get(it)))
                .flatMap(it -> it.grants().stream())
                .anyMatch(it -> it.allows(permission, key));
    }
}
