package concord.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import concord.core.Consistency;
import concord.core.request.Attribute;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The client URLs of the members, in the replicated state.
///
/// An attribute cannot be deleted, so all members share one. It has a line `ID URL,URL` for each,
/// and loses those of former members at the next change. Up to 0.6.0, each name had its own, which
/// is still read.
record ClientUrls(Node node) {

    private static final String SHARED = "etcd/members";

    /// The client URLs of any member; none if it has never opened its etcd port.
    List<String> of(String member) {
        String urls = lines(read(SHARED)).getOrDefault(id(member), text(read(single(member))));
        return urls.isEmpty() ? List.of() : List.of(urls.split(","));
    }

    /// Stores this member's URLs, unless they are stored.
    ///
    /// @return false if another member came in between
    boolean announce(List<String> own) {
        String urls = String.join(",", own);
        Attribute stored = read(SHARED);
        List<String> members =
                node.seats(Consistency.EVENTUAL).stream().map(seat -> seat.name()).toList();
        Map<String, String> lines = lines(stored);
        lines.keySet().retainAll(members.stream().map(this::id).toList());
        boolean isStored = urls.equals(lines(stored).get(id(node.name())));
        lines.put(id(node.name()), urls);
        return isStored || node.replace(SHARED, stored, bytes(lines));
    }

    private Attribute read(String name) {
        return node.attribute(name, Consistency.EVENTUAL);
    }

    private String id(String member) {
        return Long.toHexString(node.hashOf(member));
    }

    private String single(String member) {
        return "etcd/member/" + id(member);
    }

    private static String text(Attribute attribute) {
        return new String(attribute.value().bytes(), UTF_8);
    }

    private static Map<String, String> lines(Attribute shared) {
        Map<String, String> urls = new TreeMap<>();
        text(shared).lines().map(it -> it.split(" ", 2)).forEach(it -> urls.put(it[0], it[1]));
        return urls;
    }

    private static byte[] bytes(Map<String, String> lines) {
        return lines.entrySet().stream()
                .map(it -> it.getKey() + " " + it.getValue() + "\n")
                .collect(joining())
                .getBytes(UTF_8);
    }
}
