package concord.core.guard;

import concord.core.Cluster;
import concord.core.Consistency;
import concord.core.Role;
import concord.core.Settings;
import concord.core.engine.Engine;
import concord.core.engine.Position;
import concord.core.engine.Proposal;
import concord.core.machine.StoreMachine;
import concord.core.member.LocalMember;
import concord.core.observe.Observers;
import concord.core.spi.Surroundings;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Two members that share a log. Each applies the other's entries as late as it may: at a read
/// barrier, or before an entry of its own.
final class LaggingCluster implements AutoCloseable {

    private final List<ByteBuffer> log = new ArrayList<>();
    final LocalMember leader = member();
    final LocalMember follower = member();

    /// The number of barriers that were not `eventual`.
    int barriers;

    private LocalMember member() {
        return new LocalMember(
                Settings.defaults(),
                new Observers(List.of()),
                Surroundings.REAL,
                Optional.empty(),
                (_, machine, _) -> new Lagging(machine));
    }

    private final class Lagging implements Engine {

        private final StoreMachine machine;
        private int applied;

        Lagging(StoreMachine machine) {
            this.machine = machine;
        }

        private Position next() {
            return new Position(1, ++applied, timeMillis());
        }

        private void catchUp() {
            while (applied < log.size()) {
                ByteBuffer entry = log.get(applied).duplicate();
                machine.apply(next(), StoreMachine.COMMAND_FORMAT, entry);
            }
        }

        @Override
        public void propose(Proposal proposal, long patienceNanos) {
            catchUp();
            ByteBuffer entry = ByteBuffer.allocate(proposal.length());
            proposal.writeTo(entry);
            log.add(entry.flip());
            machine.apply(next(), StoreMachine.COMMAND_FORMAT, List.of(proposal));
            proposal.complete();
        }

        @Override
        public CompletableFuture<Void> barrier(Consistency level) {
            if (level != Consistency.EVENTUAL) {
                barriers++;
                catchUp();
            }
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public boolean withdraw(Proposal proposal) {
            return false;
        }

        @Override
        public long timeMillis() {
            return 1;
        }

        @Override
        public EngineStatus status() {
            return new EngineStatus(Role.FOLLOWER, Optional.of("a"), 1, 0, 0, Optional.empty());
        }

        @Override
        public Cluster cluster() {
            throw new AssertionError("the members were asked for");
        }

        @Override
        public void close() {}
    }

    @Override
    public void close() {
        leader.stop();
        follower.stop();
    }
}
