package concord.core;

import java.util.Arrays;
import java.util.Optional;

/// A comparison operator.
public enum Comparison {
    /// Equal to.
    EQUAL("="),
    /// Not equal to.
    NOT_EQUAL("!="),
    /// Less than.
    LESS("<"),
    /// Less than or equal to.
    LESS_OR_EQUAL("<="),
    /// Greater than.
    GREATER(">"),
    /// Greater than or equal to.
    GREATER_OR_EQUAL(">=");

    private final String sign;

    Comparison(String sign) {
        this.sign = sign;
    }

    /// Returns the symbol used in JSON, such as `<=`.
    public String sign() {
        return sign;
    }

    /// Returns the operator with the given symbol, if any.
    public static Optional<Comparison> ofSign(String sign) {
        return Arrays.stream(values()).filter(it -> it.sign.equals(sign)).findFirst();
    }

    /// Returns whether a result of `compareTo` satisfies this operator.
    public boolean holds(int order) {
        return switch (this) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case LESS_OR_EQUAL -> order <= 0;
            case GREATER -> order > 0;
            case GREATER_OR_EQUAL -> order >= 0;
        };
    }
}
