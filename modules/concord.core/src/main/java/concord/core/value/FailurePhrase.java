package concord.core.value;

import concord.core.ErrorCode;

/// The one decoder of the failures that the state machine stores in the replies of sessions and
/// idempotency keys. They have an error code and a text, but no [FailureDetail]. The code that
/// reports such a failure builds its message from the phrase, which must not change.
public enum FailurePhrase {
    /// See [FailureDetail#FUTURE_REVISION].
    FUTURE_REVISION(FailureDetail.FUTURE_REVISION, ErrorCode.INVALID_REQUEST, "; the newest is "),
    /// See [FailureDetail#NO_LEASE].
    NO_LEASE(FailureDetail.NO_LEASE, ErrorCode.NOT_FOUND, "there is no lease"),
    /// See [FailureDetail#EXECUTED_BEFORE].
    EXECUTED_BEFORE(
            FailureDetail.EXECUTED_BEFORE,
            ErrorCode.INVALID_REQUEST,
            "; its results were too large to be kept: read the keys");

    private final FailureDetail detail;
    private final ErrorCode code;
    private final String text;

    FailurePhrase(FailureDetail detail, ErrorCode code, String text) {
        this.detail = detail;
        this.code = code;
        this.text = text;
    }

    /// Returns the phrase. One that begins with a semicolon continues a message, and any other
    /// begins it.
    public String text() {
        return text;
    }

    /// Returns the detail that a stored reply has in its words.
    public static FailureDetail decode(ErrorCode code, String message) {
        for (FailurePhrase phrase : values()) {
            if (phrase.code == code && phrase.isIn(message)) {
                return phrase.detail;
            }
        }
        return FailureDetail.NONE;
    }

    private boolean isIn(String message) {
        return text.charAt(0) == ';' ? message.contains(text) : message.startsWith(text);
    }
}
