package concord.etcd;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.IllegalBCryptFormatException;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import com.google.protobuf.ByteString;
import concord.core.value.Sha256;
import concord.etcd.pb.StoredPassword;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Optional;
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

    /// Converts etcd's hash of a password; empty if it is malformed. The hash is not stored, since
    /// the key follows from it.
    static Optional<StoredPassword> fromBcrypt(byte[] text) {
        try {
            return Optional.of(BCrypt.Version.VERSION_2A.parser.parse(text))
                    .filter(hash -> hash.cost >= BCrypt.MIN_COST && hash.cost <= BCrypt.MAX_COST)
                    .map(hash ->
                            StoredPassword.newBuilder()
                                    .setSalt(ByteString.copyFrom(hash.rawSalt))
                                    .setBcryptCost(hash.cost)
                                    .setVerifier(ByteString.copyFrom(Sha256.of(key(hash))))
                                    .build());
        } catch (IllegalBCryptFormatException | IllegalArgumentException e) {
            return Optional.empty();
        }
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
        if (stored.getBcryptCost() > 0) {
            // As in etcd, only the first 72 bytes count.
            return key(
                    BCrypt.with(LongPasswordStrategies.none())
                            .hashRaw(
                                    stored.getBcryptCost(),
                                    stored.getSalt().toByteArray(),
                                    password.getBytes(StandardCharsets.UTF_8)));
        }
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

    private static byte[] key(BCrypt.HashData hash) {
        return Sha256.of(hash.rawHash);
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
