package concord.web.grpc.wire;

/// Ends a call with a [Refusal].
public final class RefusalException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Refusal refusal;

    RefusalException(Refusal refusal) {
        super(refusal.message(), null, false, false);
        this.refusal = refusal;
    }

    /// Returns the failure.
    public Refusal refusal() {
        return refusal;
    }
}
