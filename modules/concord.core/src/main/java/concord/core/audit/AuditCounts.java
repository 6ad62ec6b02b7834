package concord.core.audit;

/// The counters of a member's audit writer since the member was opened.
///
/// @param written the number of lines written
/// @param dropped the number of lines lost to a full queue; 0 if `audit.when-full` is `wait`
/// @param waiting the number of queued lines, including slots reserved by running operations
/// @param failures the number of write failures
public record AuditCounts(long written, long dropped, long waiting, long failures) {

    /// The counters of a trail without a writer.
    public static final AuditCounts NONE = new AuditCounts(0, 0, 0, 0);
}
