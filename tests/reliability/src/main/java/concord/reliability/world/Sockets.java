package concord.reliability.world;

import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The TCP connections of a member, and what a firewall can do to them.
public final class Sockets {

    /// An established connection.
    ///
    /// @param idle the time since its last packet
    /// @param received the number of packets with data that have arrived
    public record Socket(int member, int localPort, int remotePort, Duration idle, long received) {

        /// Drops its packets in both directions, until [Network#release]. Neither end is told.
        public void forget() {
            String rule = "-A %s -p tcp --sport %d --dport %d -j DROP";
            Network.filter(member, rule.formatted("INPUT", remotePort, localPort));
            Network.filter(member, rule.formatted("OUTPUT", localPort, remotePort));
        }
    }

    private Sockets() {}

    /// Returns the connections that a member has accepted at a port.
    public static List<Socket> accepted(Machine machine, int port) {
        return list(machine.number(), "-i", "sport = :" + port);
    }

    /// Returns the connections that a member has made to a port.
    public static List<Socket> dialled(Machine machine, int port) {
        return list(machine.number(), "-i", "dport = :" + port);
    }

    /// Resets the connections that a member has accepted at a port, and returns them.
    public static List<Socket> reset(Machine machine, int port) {
        return list(machine.number(), "--kill", "sport = :" + port);
    }

    private static List<Socket> list(int member, String option, String filter) {
        return Network.inside(member, "ss", "-tnHO", option, "state", "established", filter)
                .lines()
                .filter(line ->
                        line.matches("\\d.*")) // not a warning about one that has just ended
                .map(line -> parse(member, line))
                .toList();
    }

    private static Socket parse(int member, String line) {
        String[] columns = line.split(" +", -1);
        long idleMillis =
                Stream.of("lastsnd", "lastrcv", "lastack")
                        .mapToLong(name -> field(line, name))
                        .min()
                        .orElseThrow();
        return new Socket(
                member,
                port(columns[2]),
                port(columns[3]),
                Duration.ofMillis(idleMillis),
                field(line, "data_segs_in"));
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /// `ss` leaves out a field that is 0.
    private static long field(String line, String name) {
        Matcher matcher = Pattern.compile(" " + name + ":(\\d+)").matcher(line);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
    }
}
