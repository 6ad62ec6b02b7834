package concord.raft;

/// How a member whose data are lost or damaged comes back: for the messages that refuse it.
///
/// In a cluster it must not start with an empty directory under its old name: the others count on
/// what it has acknowledged. Nor with an older copy of the directory, for the same reason.
final class Remedy {

    static final String REBUILD =
            "In a cluster, remove this member (concord cluster remove), empty its"
                    + " data.dir, start it and add it again (concord cluster add): it receives"
                    + " all data from the others. For a standalone member, start with an empty"
                    + " data.dir and restore a backup (concord backup restore)";

    private Remedy() {}
}
