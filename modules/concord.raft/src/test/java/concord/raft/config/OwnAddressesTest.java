package concord.raft.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.raft.config.OwnAddresses.Address;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The choice among the addresses of a machine with a container bridge and two networks.
class OwnAddressesTest {

    private static final List<Address> MACHINE =
            List.of(
                    new Address(InetAddress.ofLiteral("172.17.0.1"), 16, false),
                    new Address(InetAddress.ofLiteral("fd07::1"), 64, true),
                    new Address(InetAddress.ofLiteral("10.1.0.1"), 24, true),
                    new Address(InetAddress.ofLiteral("10.2.0.1"), 24, true));

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "listed, 10.1.0.1, 10.2.0.1 10.1.0.9, 10.2.0.1",
        "listed twice, 10.2.0.1, 10.1.0.1 10.2.0.1, 10.2.0.1 10.1.0.1",
        "in the subnet of the others, 10.1.0.1, 10.2.0.9, 10.2.0.1",
        "in the family of the others, 10.1.0.1, fd08::9, fd07::1",
        "named, 10.2.0.1, 10.3.0.9, 10.2.0.1",
        "first outward, '', 10.3.0.9, 10.1.0.1",
        "not yet listed in one family, '', fd07::1 10.2.0.9, fd07::1 10.2.0.1",
        "nothing listed, '', '', 10.1.0.1 10.2.0.1 fd07::1"
    })
    void choosesWhereOthersLook(String why, String named, String listed, String sought) {
        var own = new OwnAddresses(MACHINE, addresses(named).stream().findFirst());
        assertEquals(addresses(sought), own.sought(addresses(listed)), why);
    }

    private static List<InetAddress> addresses(String text) {
        return Stream.of(text.split(" "))
                .filter(it -> !it.isEmpty())
                .map(InetAddress::ofLiteral)
                .toList();
    }
}
