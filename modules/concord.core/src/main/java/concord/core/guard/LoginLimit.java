package concord.core.guard;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.LongSupplier;

/// Throttles failed authentication per address: a burst, then one attempt per second. Valid tokens
/// bypass the limit, so clients that share an address cannot lock each other out.
///
/// An IPv6 /64 counts as one address, because one host typically controls all of it.
public final class LoginLimit {

    /// The burst size per address.
    public static final int BURST = 10;

    private static final int IPV6_NETWORK_BYTES = 8;

    private final KeyedRateLimiter limiter;

    /// @param nanoTime a monotonic clock
    public LoginLimit(LongSupplier nanoTime) {
        this.limiter = new KeyedRateLimiter(BURST, 1, nanoTime);
    }

    /// Takes a permit for an address.
    ///
    /// @return whether one was available
    public boolean take(SocketAddress remote) {
        return limiter.take(address(remote));
    }

    /// Returns the rate-limiting key of an address in readable form.
    static String address(SocketAddress remote) {
        InetAddress address = remote instanceof InetSocketAddress inet ? inet.getAddress() : null;
        if (address instanceof Inet6Address) {
            byte[] network = Arrays.copyOf(address.getAddress(), IPV6_NETWORK_BYTES);
            return HexFormat.of().formatHex(network) + "/64";
        }
        return address == null ? remote.toString() : address.getHostAddress();
    }
}
