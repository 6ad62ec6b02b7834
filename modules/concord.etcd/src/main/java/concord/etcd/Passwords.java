package concord.etcd;

import com.google.protobuf.ByteString;
import concord.core.value.Sha256;
import concord.etcd.pb.StoredPassword;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/// Hashes passwords and proves knowledge of them, with the construction of SCRAM (RFC 5802, §3).
///
/// A proof can be checked by every member from the stored verifier, so logins need no replicated
/// state. The verifier alone, as found in a backup, cannot make a proof.
final class Passwords {

    private static final int ITERATIONS = 100_000;
    private static final int SALT_BYTES = 16;
    private static final int KEY_BYTES = 32;

    private Passwords() {}

    static StoredPassword hash(String password) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        var stored =
                StoredPassword.newBuilder()
                        .setSalt(ByteString.copyFrom(salt))
                        .setIterations(ITERATIONS);
        return stored.setVerifier(ByteString.copyFrom(Sha256.of(key(password, stored.build()))))
                .build();
    }

    /// Signs a claim. The proof is valid only if the key is that of the right password.
    static byte[] prove(byte[] key, StoredPassword stored, String claim) {
        return masked(key, stored, claim);
    }

    static boolean verify(byte[] proof, StoredPassword stored, String claim) {
        return proof.length == KEY_BYTES
                && MessageDigest.isEqual(
                        Sha256.of(masked(proof, stored, claim)),
                        stored.getVerifier().toByteArray());
    }

    /// Derives the key of a password, which is slow by design.
    static byte[] key(String password, StoredPassword stored) {
        var spec =
                new PBEKeySpec(
                        password.toCharArray(),
                        stored.getSalt().toByteArray(),
                        stored.getIterations(),
                        8 * KEY_BYTES);
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Turns a key into a proof, and a proof back into the key.
    private static byte[] masked(byte[] bytes, StoredPassword stored, String claim) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(stored.getVerifier().toByteArray(), mac.getAlgorithm()));
            byte[] mask = mac.doFinal(claim.getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < KEY_BYTES; i++) {
                mask[i] ^= bytes[i];
            }
            return mask;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
