package concord.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IpLiteralTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.1",
                "010.0.0.001",
                "0.0.0.0",
                "::",
                "::1",
                "[::1]",
                "FF02::7",
                "::ffff:10.0.0.1"
            })
    void agreesWithTheJdk(String literal) {
        assertEquals(Optional.of(InetAddress.ofLiteral(literal)), IpLiteral.parse(literal));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "10.1",
                "256.0.0.1",
                "1.2.3.4.5",
                "[10.0.0.1]",
                "1:2",
                "fe80::1%lo",
                "[::1"
            })
    void anythingElseIsNoAddress(String text) {
        assertEquals(Optional.empty(), IpLiteral.parse(text));
    }
}
