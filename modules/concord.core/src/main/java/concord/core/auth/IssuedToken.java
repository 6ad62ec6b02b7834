package concord.core.auth;

/// A newly created token with its secret, which cannot be retrieved later.
///
/// @param token the token's metadata
/// @param secret the credential to present: `ccd_` followed by 43 characters
public record IssuedToken(Token token, String secret) {

    /// Omits the secret to keep it out of logs.
    @Override
    public String toString() {
        return "IssuedToken[token=" + token + "]";
    }
}
