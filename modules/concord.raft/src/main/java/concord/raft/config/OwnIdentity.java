package concord.raft.config;

import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.raft.peer.Endpoint;
import concord.raft.peer.MemberList;
import concord.raft.peer.Peer;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Optional;

/// Chooses the name and address of a member with `cluster.autopilot`, so that all instances can
/// have the same settings.
///
/// The name ends in a random id, which the data directory keeps. An empty directory is therefore a
/// new member whatever its host is called, and no member votes again after it has lost its disk.
public final class OwnIdentity {

    /// Leaves room for the id in a `node.id`.
    private static final int NAME_MAX_LENGTH = 54;

    private OwnIdentity() {}

    /// Adds `node.id`, `raft.host` and `raft.advertise`, as far as they are needed.
    ///
    /// @param stored the member that the data directory belongs to, if it is in use
    public static Settings complete(Settings given, Optional<String> stored) {
        boolean isNamed = given.isSet(Settings.NODE_ID);
        String name =
                isNamed ? given.get(Settings.NODE_ID) : stored.orElseGet(() -> nameOf(host()));
        String stem = name.substring(0, Math.min(name.length(), NAME_MAX_LENGTH)) + ".";
        String id =
                stored.map(own -> own.startsWith(stem) ? own : name) // another's is refused later
                        .orElseGet(() ->
                                stem + HexFormat.of().toHexDigits(new SecureRandom().nextInt()));
        Settings.Builder settings = given.toBuilder().set(Settings.NODE_ID, id);

        Optional<MemberList> seeds = NetworkSettings.members(given);
        if (!given.isSet(ClusterSettings.HOST) && seeds.filter(OwnIdentity::isLocal).isEmpty()) {
            settings.set(ClusterSettings.HOST, ownAddress(given).host());
        }
        if (given.get(ClusterSettings.ADVERTISE).isEmpty()) {
            boolean isWildcard = new Endpoint(given.get(ClusterSettings.HOST), 1).isWildcard();
            seeds.flatMap(it -> it.find(name))
                    .map(Peer::address)
                    .or(() -> isWildcard ? Optional.of(ownAddress(given)) : Optional.empty())
                    .ifPresent(it -> settings.set(ClusterSettings.ADVERTISE, it.toString()));
        }
        return settings.build();
    }

    /// Makes a valid `node.id` of a host's name.
    static String nameOf(String host) {
        String name = host.replaceAll("[^A-Za-z0-9_.-]", "-").replaceFirst("^[_.-]+", "");
        return name.isEmpty() ? "member" : name;
    }

    private static String host() {
        return named().map(InetAddress::getHostName)
                .orElseGet(() -> System.getenv().getOrDefault("HOSTNAME", ""));
    }

    private static boolean isLocal(MemberList seeds) {
        return seeds.peers().stream().allMatch(it -> it.address().isLoopback());
    }

    /// The address of the host's name, which containers set, or else that of a network interface.
    private static Endpoint ownAddress(Settings given) {
        InetAddress own =
                named().filter(OwnIdentity::isReachable)
                        .or(OwnIdentity::ofInterfaces)
                        .orElseThrow(() ->
                                new ConcordException.OpenFailed(
                                        "this machine has no address at which other members could"
                                                + " reach it; set raft.host, to 127.0.0.1 if all of"
                                                + " them run here"));
        return Endpoint.of(own, given.get(ClusterSettings.PORT));
    }

    private static Optional<InetAddress> named() {
        try {
            return Optional.of(InetAddress.getLocalHost());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static Optional<InetAddress> ofInterfaces() {
        try {
            return NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(OwnIdentity::isReachable)
                    .min(Comparator.comparing(it -> !(it instanceof Inet4Address)));
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    private static boolean isReachable(InetAddress address) {
        return !address.isLoopbackAddress() && !address.isLinkLocalAddress();
    }
}
