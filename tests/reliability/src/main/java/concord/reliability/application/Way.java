package concord.reliability.application;

import static java.util.stream.Collectors.joining;

import concord.reliability.world.Machine;
import concord.reliability.world.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// How an application reaches the cluster.
enum Way {
    /// An endpoint for each member.
    LIST,
    /// One name with the address of each member.
    NAME,
    /// The one address of the [Service].
    SERVICE;

    /// Returns the endpoints for a client, with the members in this order.
    String endpoints(List<Machine> members) {
        return switch (this) {
            case LIST -> members.stream().map(it -> url(it.address())).collect(joining(","));
            case NAME -> url(publish(members));
            case SERVICE -> url(Network.HARNESS);
        };
    }

    private static String url(String host) {
        return "http://" + host + ":" + Machine.CLIENT_PORT;
    }

    /// Each order has a name of its own, since the JVM caches the addresses.
    private static String publish(List<Machine> members) {
        String name = members.stream().map(Machine::name).collect(joining("-", "", ".test"));
        try {
            Files.write(
                    Path.of(System.getProperty("jdk.net.hosts.file")),
                    members.stream().map(it -> it.address() + " " + name).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return name;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
