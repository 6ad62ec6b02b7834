package concord.raft.disk;

import concord.raft.LogOwner;

/// The same cases, with files that Ratis writes.
class EveryFileOfRatisTest extends EveryFileTest {

    @Override
    LogOwner owner() {
        return LogOwner.RATIS;
    }
}
