package concord.cli.doctor;

import java.util.Locale;

/// The result of a check.
///
/// @param state the severity
/// @param check the subject: a setting or a short label
/// @param found the observation
/// @param advice the suggested fix; empty if none is needed
record Finding(State state, String check, String found, String advice) {

    /// The severity of a finding.
    enum State {
        /// No problem.
        OK,
        /// The member works, but is degraded or at risk.
        WARNING,
        /// The member cannot start or serve requests.
        FAILED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Finding ok(String check, String found) {
        return new Finding(State.OK, check, found, "");
    }

    static Finding warning(String check, String found, String advice) {
        return new Finding(State.WARNING, check, found, advice);
    }

    static Finding failed(String check, String found, String advice) {
        return new Finding(State.FAILED, check, found, advice);
    }
}
