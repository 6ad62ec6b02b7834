package concord.raft.config;

import concord.core.ConcordException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The addresses of this machine at which another could reach it.
///
/// @param all in the order of their interfaces
/// @param named the address of the host's name, which containers set
record OwnAddresses(List<Address> all, Optional<InetAddress> named) {

    /// Interfaces that have the same address on many machines.
    private static final Pattern INTERNAL =
            Pattern.compile("(docker|br-|virbr|podman|cni|lx[cd]br|kube-|nodelocal).*");

    /// @param isOutward whether its interface is up and leads to other machines
    record Address(InetAddress ip, int prefixBits, boolean isOutward) {

        boolean hasFamilyOf(InetAddress other) {
            return (ip instanceof Inet4Address) == (other instanceof Inet4Address);
        }

        boolean hasSubnetOf(InetAddress other) {
            byte[] own = ip.getAddress();
            BigInteger differing =
                    new BigInteger(1, own).xor(new BigInteger(1, other.getAddress()));
            return hasFamilyOf(other) && differing.bitLength() <= own.length * 8 - prefixBits;
        }
    }

    static OwnAddresses find(Optional<InetAddress> named) {
        List<Address> all = new ArrayList<>();
        for (NetworkInterface link : interfaces()) {
            boolean isOutward = isOutward(link);
            for (var it : link.getInterfaceAddresses()) {
                all.add(new Address(it.getAddress(), it.getNetworkPrefixLength(), isOutward));
            }
        }
        named.filter(ip -> all.stream().noneMatch(it -> it.ip.equals(ip))) // behind a NAT
                .ifPresent(ip -> all.add(new Address(ip, ip.getAddress().length * 8, false)));
        all.removeIf(it -> it.ip.isLoopbackAddress() || it.ip.isLinkLocalAddress());
        return new OwnAddresses(all, named);
    }

    private static List<NetworkInterface> interfaces() {
        try {
            return NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .toList();
        } catch (SocketException e) {
            return List.of();
        }
    }

    private static boolean isOutward(NetworkInterface link) {
        try {
            return link.isUp() && !link.isLoopback() && !INTERNAL.matcher(link.getName()).matches();
        } catch (SocketException e) {
            return false; // it has just been removed
        }
    }

    /// The addresses at which others may look for this member, the likeliest first: the listed
    /// ones, and the best of each listed family, since a list may lack a new member for a while.
    ///
    /// @param listed the addresses of all members, as far as they are known
    List<InetAddress> sought(List<InetAddress> listed) {
        Predicate<Address> isListed = it -> listed.contains(it.ip);
        Predicate<Address> isNamed = it -> named.equals(Optional.of(it.ip));
        Predicate<Address> isUsable = isNamed.or(Address::isOutward);
        Predicate<Address> fits =
                it -> listed.isEmpty() || listed.stream().anyMatch(it::hasFamilyOf);
        Comparator<Address> order =
                first(isListed)
                        .thenComparing(first(it -> listed.stream().anyMatch(it::hasSubnetOf)))
                        .thenComparing(first(isUsable))
                        .thenComparing(first(fits))
                        .thenComparing(first(isNamed))
                        .thenComparing(first(it -> it.ip instanceof Inet4Address));
        List<InetAddress> sought = new ArrayList<>();
        for (Address it : all.stream().sorted(order).toList()) {
            if (sought.isEmpty()
                    || isListed.test(it)
                    || (isUsable.and(fits).test(it)
                            && (listed.isEmpty() || sought.stream().noneMatch(it::hasFamilyOf)))) {
                sought.add(it.ip);
            }
        }
        if (sought.isEmpty()) {
            throw new ConcordException.OpenFailed(
                    "this machine has no address at which other members could reach it; set"
                            + " raft.host, to 127.0.0.1 if all of them run here");
        }
        return sought;
    }

    private static Comparator<Address> first(Predicate<Address> test) {
        return Comparator.comparing(it -> !test.test(it));
    }
}
