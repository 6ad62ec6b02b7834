package concord.core.audit;

import java.util.List;
import java.util.Optional;

/// The result of verifying an audit trail.
///
/// @param files the number of files read
/// @param lines the number of valid lines before the first fault
/// @param first the sequence number of the first line, or 0 if the trail is empty
/// @param last the anchor of the last valid line; save it where this machine cannot change it
/// @param unfinishedBytes the length of a partial last line, which is being written or was torn by
///   a crash; the member truncates a torn line at its next start
/// @param unchecked the anchors that precede the oldest retained line; verification cannot tell
///   whether retention or tampering removed their lines
/// @param fault the first fault, or empty if the chain is intact
public record AuditVerdict(
        int files,
        long lines,
        long first,
        AuditAnchor last,
        long unfinishedBytes,
        List<AuditAnchor> unchecked,
        Optional<Fault> fault) {

    /// Keeps a copy of the list.
    public AuditVerdict {
        unchecked = List.copyOf(unchecked);
    }

    /// A break in the hash chain.
    ///
    /// @param file the file name
    /// @param line the line number, starting at 1
    /// @param reason a description of the fault and its implication
    public record Fault(String file, long line, String reason) {

        @Override
        public String toString() {
            return file + " line " + line + ": " + reason;
        }
    }

    /// Returns whether the chain is intact.
    public boolean holds() {
        return fault.isEmpty();
    }
}
