package concord.tls;

import concord.core.ConcordException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;

/// Reads the private key of a PEM file: RSA, EC or EdDSA, not encrypted.
final class PemKey {

    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

    private PemKey() {}

    /// Reads the first key in the file.
    ///
    /// @throws ConcordException.OpenFailed if it is missing or unsupported; the message explains
    ///   how to convert it
    static PrivateKey read(TlsFile of) {
        PemFile file = PemFile.read(of);
        for (PemFile.Block block : file.blocks()) {
            if (block.label().endsWith("PRIVATE KEY")) {
                return key(file, block);
            }
        }
        throw file.failure(
                "has no private key in PEM, which begins with -----BEGIN PRIVATE KEY-----; if it is"
                        + " in DER: openssl pkey -inform der -in "
                        + of.path()
                        + " -out key.pem",
                null);
    }

    private static PrivateKey key(PemFile file, PemFile.Block block) {
        if (block.label().startsWith("ENCRYPTED") || block.body().contains("ENCRYPTED")) {
            throw file.failure(
                    "is encrypted, and password-protected keys are not supported" + converted(file),
                    null);
        }
        byte[] key = file.decoded(block);
        PKCS8EncodedKeySpec encoded =
                new PKCS8EncodedKeySpec(
                        switch (block.label()) {
                            case "PRIVATE KEY" -> key;
                            case "RSA PRIVATE KEY" -> Pkcs8.ofRsa(key);
                            case "EC PRIVATE KEY" ->
                                    Pkcs8.ofEc(key)
                                            .orElseThrow(() ->
                                                    file.failure(
                                                            "has an EC key that names no curve, or"
                                                                    + " is damaged"
                                                                    + converted(file),
                                                            null));
                            default ->
                                    throw file.failure(
                                            "is '"
                                                    + block.label()
                                                    + "', which is not PKCS#8, PKCS#1 or SEC 1",
                                            null);
                        });
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (InvalidKeySpecException e) {
                // try the next algorithm
            } catch (NoSuchAlgorithmException e) {
                throw new ConcordException.Internal(
                        "this JDK does not support the key algorithm " + algorithm, e);
            }
        }
        throw file.failure("has a private key that is not RSA, EC or EdDSA, or is damaged", null);
    }

    private static String converted(PemFile file) {
        return "; convert it: openssl pkcs8 -topk8 -nocrypt -in "
                + file.path()
                + " -out key.pem, and make the result readable only by the user that runs Concord";
    }
}
