package concord.reliability.world;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A bridge with one network namespace per member. This process always reaches every member at full
/// speed; traffic between members can be throttled, or dropped in either direction.
///
/// Each member has a fixed address for this process and a changeable one for its peers.
///
/// The network lives in this process's own namespace and disappears with it.
public final class Network {

    static final int RAFT_PORT = 7000;

    private static final String PREFIX = "10.77.";
    private static final String BRIDGE = "concord0";
    private static final String HARNESS = PREFIX + "255.254";
    private static final int FIRST_RAFT_HOST = 10;

    /// The last octet of each member's Raft address.
    private final int[] raftHosts;

    /// Builds the network.
    ///
    /// @param members how many members there are, without the spare machine
    public Network(int members) {
        raftHosts = new int[members + 1];
        Arrays.fill(raftHosts, FIRST_RAFT_HOST);
        Tools.run("ip", "link", "set", "lo", "up");
        Tools.run("ip", "link", "add", BRIDGE, "type", "bridge");
        Tools.run("ip", "addr", "add", HARNESS + "/16", "dev", BRIDGE);
        Tools.run("ip", "link", "set", BRIDGE, "up");
        for (int member = 1; member <= raftHosts.length; member++) {
            String namespace = namespace(member);
            String leg = "leg" + member;
            Tools.run("ip", "netns", "add", namespace);
            Tools.run(
                    "ip", "link", "add", leg, "type", "veth", "peer", "name", "eth0", "netns",
                    namespace);
            Tools.run("ip", "link", "set", leg, "master", BRIDGE, "up");
            inside(member, "ip", "link", "set", "lo", "up");
            inside(member, "ip", "addr", "add", address(member) + "/16", "dev", "eth0");
            inside(member, "ip", "addr", "add", raftHost(member) + "/16", "dev", "eth0");
            inside(member, "ip", "link", "set", "eth0", "up");
        }
    }

    private static String namespace(int member) {
        return "member" + member;
    }

    /// How many members there are.
    int members() {
        return raftHosts.length - 1;
    }

    /// The address at which this process reaches a member.
    static String address(int member) {
        return PREFIX + member + ".1";
    }

    /// The address at which the others reach a member.
    String raftHost(int member) {
        return PREFIX + member + "." + raftHosts[member - 1];
    }

    /// The Raft address, with its port.
    public String raftAddress(int member) {
        return raftHost(member) + ":" + RAFT_PORT;
    }

    /// Returns the current value for `cluster.members` with these members.
    String clusterMembers(IntStream numbers) {
        return numbers.mapToObj(number -> "n" + number + "@" + raftAddress(number))
                .collect(Collectors.joining(","));
    }

    /// Gives a member a new address and leaves the old one unused.
    public void move(int member) {
        move(member, raftHosts[member - 1] + 1);
    }

    /// Gives a member back the address that it had before it was moved.
    public void moveBack(int member) {
        move(member, raftHosts[member - 1] - 1);
    }

    private void move(int member, int host) {
        inside(member, "ip", "addr", "del", raftHost(member) + "/16", "dev", "eth0");
        raftHosts[member - 1] = host;
        inside(member, "ip", "addr", "add", raftHost(member) + "/16", "dev", "eth0");
    }

    /// Returns the command prefix that enters a member's namespace.
    static List<String> enter(int member) {
        return List.of("nsenter", "--net=/run/netns/" + namespace(member));
    }

    private static void inside(int member, String... command) {
        List<String> all = new ArrayList<>(enter(member));
        all.addAll(List.of(command));
        Tools.run(all.toArray(String[]::new));
    }

    /// Drops all traffic from one member to another.
    public void cut(int from, int to) {
        inside(to, "iptables", "-w", "-A", "INPUT", "-s", range(from), "-j", "DROP");
    }

    /// Undoes one [#cut].
    public void mend(int from, int to) {
        inside(to, "iptables", "-w", "-D", "INPUT", "-s", range(from), "-j", "DROP");
    }

    private static String range(int member) {
        return PREFIX + member + ".0/24";
    }

    /// Throttles a member's total traffic to its peers.
    ///
    /// @param kilobytesPerSecond the bandwidth
    /// @param delayMillis the maximum queueing delay; excess packets are dropped, and TCP
    ///   retransmits them
    public void slow(int member, int kilobytesPerSecond, int delayMillis) {
        int queueBytes = kilobytesPerSecond * delayMillis;
        traffic(member, "qdisc add dev eth0 root handle 1: htb default 2");
        traffic(member, "class add dev eth0 parent 1: classid 1:1 htb rate 10gbit");
        traffic(
                member,
                "class add dev eth0 parent 1: classid 1:2 htb rate " + kilobytesPerSecond + "kbps");
        traffic(member, "qdisc add dev eth0 parent 1:2 bfifo limit " + queueBytes);
        traffic(
                member,
                "filter add dev eth0 parent 1: protocol ip u32 match ip dst %s/32 flowid 1:1"
                        .formatted(HARNESS));
    }

    /// Ends [#slow].
    public void unthrottle(int member) {
        traffic(member, "qdisc del dev eth0 root");
    }

    private static void traffic(int member, String command) {
        inside(member, ("tc " + command).split(" ", -1));
    }
}
