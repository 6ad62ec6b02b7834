package concord.tls;

import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Converts the legacy private key formats that `openssl genrsa`, cert-manager and Vault write to
/// PKCS#8 (RFC 5958), by prefixing an algorithm identifier.
final class Pkcs8 {

    private static final byte[] RSA =
            Der.sequence(Der.identifier("2a864886f70d010101"), Der.tagged(0x05, new byte[0]));
    private static final byte[] EC = Der.identifier("2a8648ce3d0201");

    private static final int SEQUENCE = 0x30;

    /// The tag of the curve parameters in an EC key.
    private static final int PARAMETERS = 0xa0;

    private Pkcs8() {}

    /// Converts a PKCS#1 key (RFC 8017).
    static byte[] ofRsa(byte[] key) {
        return with(RSA, key);
    }

    /// Converts a SEC 1 key (RFC 5915); empty if it names no curve or is malformed.
    static Optional<byte[]> ofEc(byte[] key) {
        ByteBuffer in = ByteBuffer.wrap(key);
        try {
            if (tag(in) == SEQUENCE) {
                length(in);
                while (in.hasRemaining()) {
                    int tag = tag(in);
                    byte[] content = new byte[length(in)];
                    in.get(content);
                    if (tag == PARAMETERS) {
                        return Optional.of(with(Der.sequence(EC, content), key));
                    }
                }
            }
        } catch (BufferUnderflowException e) {
            // damaged
        }
        return Optional.empty();
    }

    private static byte[] with(byte[] algorithm, byte[] key) {
        return Der.sequence(Der.integer(BigInteger.ZERO), algorithm, Der.octets(key));
    }

    private static int tag(ByteBuffer in) {
        return Byte.toUnsignedInt(in.get());
    }

    /// Reads the length of an element.
    ///
    /// @throws BufferUnderflowException if fewer bytes remain
    private static int length(ByteBuffer in) {
        int length = Byte.toUnsignedInt(in.get());
        if (length >= 0x80) {
            int bytes = length & 0x7f;
            length = 0;
            for (int i = 0; i < bytes; i++) {
                length = length << 8 | Byte.toUnsignedInt(in.get());
            }
        }
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return length;
    }
}
