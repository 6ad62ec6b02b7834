package concord.multicast;

import concord.core.ConcordException;
import concord.core.log.QueuedLogger;
import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ProtocolFamily;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A UDP socket joined to a multicast group on loopback and on every multicast-capable interface.
/// Datagrams stay on the subnet (TTL 1). Not thread-safe.
final class MulticastLink implements Closeable {

    private static final int TIME_TO_LIVE = 1;
    private static final String INSTEAD = "or set cluster.discovery to static or dns";

    private final InetSocketAddress group;
    private final DatagramChannel channel;

    /// Keyed by index: an interface that is removed and recreated counts as new.
    private final Map<Integer, NetworkInterface> joined = new LinkedHashMap<>();

    /// The failure of each unusable interface, by name.
    private final Map<String, String> failures = new TreeMap<>();

    private final ByteBuffer received = ByteBuffer.allocate(AnnouncementFormat.MAX_BYTES + 1);

    private MulticastLink(InetSocketAddress group, DatagramChannel channel) {
        this.group = group;
        this.channel = channel;
    }

    /// Joins a group on all interfaces.
    ///
    /// @throws ConcordException.OpenFailed when the port is taken, or no interface joins
    static MulticastLink open(InetSocketAddress group) {
        MulticastLink link = new MulticastLink(group, bound(group));
        try {
            link.joinInterfaces();
            if (link.joined.isEmpty()) {
                throw link.noInterface();
            }
            return link;
        } catch (IOException e) {
            link.close();
            throw failed(group, String.valueOf(e.getMessage()), e);
        } catch (ConcordException e) {
            link.close();
            throw e;
        }
    }

    private static DatagramChannel bound(InetSocketAddress group) {
        ProtocolFamily family =
                group.getAddress() instanceof Inet4Address
                        ? StandardProtocolFamily.INET
                        : StandardProtocolFamily.INET6;
        try {
            DatagramChannel channel = DatagramChannel.open(family);
            try {
                shareThePort(channel);
                channel.setOption(StandardSocketOptions.IP_MULTICAST_LOOP, true);
                channel.setOption(StandardSocketOptions.IP_MULTICAST_TTL, TIME_TO_LIVE);
                channel.bind(new InetSocketAddress(group.getPort()));
                channel.configureBlocking(false);
                return channel;
            } catch (IOException e) {
                channel.close();
                throw e;
            }
        } catch (IOException | UnsupportedOperationException e) {
            throw failed(
                    group,
                    "UDP port "
                            + group.getPort()
                            + " cannot be bound ("
                            + e.getMessage()
                            + "); choose another port, the same on all members",
                    e);
        }
    }

    /// Lets members on one machine share the port. The required option depends on the system.
    private static void shareThePort(DatagramChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        if (channel.supportedOptions().contains(StandardSocketOptions.SO_REUSEPORT)
                && !System.getProperty("os.name", "").startsWith("Linux")) {
            channel.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        }
    }

    /// Joins the group on new interfaces and drops those that have disappeared.
    void joinInterfaces() throws SocketException {
        Map<Integer, NetworkInterface> present = new LinkedHashMap<>();
        failures.clear();
        for (NetworkInterface candidate : NetworkInterface.networkInterfaces().toList()) {
            if (isUsable(candidate)) {
                present.put(candidate.getIndex(), candidate);
            }
        }
        joined.keySet().retainAll(present.keySet());
        for (NetworkInterface candidate : present.values()) {
            if (!joined.containsKey(candidate.getIndex())) {
                join(candidate);
            }
        }
    }

    private void join(NetworkInterface candidate) {
        try {
            channel.join(group.getAddress(), candidate);
            joined.put(candidate.getIndex(), candidate);
        } catch (IOException | IllegalArgumentException e) {
            failures.put(candidate.getName(), String.valueOf(e.getMessage()));
        }
    }

    private boolean isUsable(NetworkInterface candidate) throws SocketException {
        boolean isIpv4 = group.getAddress() instanceof Inet4Address;
        return candidate.isUp()
                && (candidate.isLoopback() || candidate.supportsMulticast())
                && candidate
                        .inetAddresses()
                        .anyMatch(address -> address instanceof Inet4Address == isIpv4);
    }

    /// Sends a distinct datagram on each interface, so that arrival through two of them does not
    /// look like a replay.
    ///
    /// @return the number of datagrams sent
    int send(Supplier<byte[]> datagrams) {
        int sent = 0;
        for (NetworkInterface through : joined.values()) {
            try {
                channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, through);
                channel.send(ByteBuffer.wrap(datagrams.get()), group);
                sent++;
            } catch (IOException e) {
                failures.put(through.getName(), String.valueOf(e.getMessage()));
            }
        }
        return sent;
    }

    /// The next received datagram, truncated to one byte more than the largest announcement.
    Optional<byte[]> receive() throws IOException {
        received.clear();
        if (channel.receive(received) == null) {
            return Optional.empty();
        }
        byte[] datagram = new byte[received.flip().remaining()];
        received.get(datagram);
        return Optional.of(datagram);
    }

    DatagramChannel channel() {
        return channel;
    }

    /// The names of the joined interfaces.
    Stream<String> interfaces() {
        return joined.values().stream().map(NetworkInterface::getName);
    }

    /// The error for a machine on which no interface can reach the group.
    ConcordException.OpenFailed noInterface() {
        return failed(
                group,
                "no network interface can send multicast to it "
                        + (failures.isEmpty() ? "(none is up)" : failures)
                        + "; allow multicast on one (Linux: ip link set dev eth0 multicast on; ip"
                        + " route add "
                        + group.getAddress().getHostAddress()
                        + " dev eth0), "
                        + INSTEAD,
                null);
    }

    private static ConcordException.OpenFailed failed(
            InetSocketAddress group, String why, @Nullable Throwable cause) {
        return new ConcordException.OpenFailed(
                "cluster.multicast-group "
                        + group.getAddress().getHostAddress()
                        + ":"
                        + group.getPort()
                        + " cannot be used: "
                        + why,
                cause);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            QueuedLogger.named("concord.raft")
                    .log(System.Logger.Level.DEBUG, "cannot close the multicast socket", e);
        }
    }
}
