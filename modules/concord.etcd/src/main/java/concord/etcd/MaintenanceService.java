package concord.etcd;

import com.google.protobuf.Message;
import concord.core.BackupDownload;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Range;
import concord.core.Role;
import concord.core.Status;
import concord.core.request.KeyRequest;
import concord.core.request.ProtocolRequest;
import concord.core.spi.StoreMemory;
import concord.etcd.pb.AlarmRequest;
import concord.etcd.pb.AlarmResponse;
import concord.etcd.pb.AlarmType;
import concord.etcd.pb.Empty;
import concord.etcd.pb.HashResponse;
import concord.etcd.pb.RevisionRequest;
import concord.etcd.pb.StatusResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// Status, alarms, hashes and snapshots.
record MaintenanceService(Node node, Compaction compaction, SpaceAlarm space) {

    void addTo(RpcTable table) {
        table.service("etcdserverpb.Maintenance", "maintenance/")
                .unary(
                        "Status",
                        "status",
                        Empty.getDefaultInstance(),
                        (client, ignored) -> status(client))
                .unary("Alarm", "alarm", AlarmRequest.getDefaultInstance(), this::alarm)
                .unary(
                        "Defragment",
                        "defragment",
                        Empty.getDefaultInstance(),
                        (client, ignored) -> nothingToDo(client))
                .unary(
                        "Hash",
                        "hash",
                        Empty.getDefaultInstance(),
                        (client, ignored) -> hash(client, 0).build())
                .unary("HashKV", "hashkv", RevisionRequest.getDefaultInstance(), this::hashKv)
                .streamed(
                        "Snapshot",
                        "snapshot",
                        Empty.getDefaultInstance(),
                        (client, ignored, answers) -> snapshot(client, answers))
                .unary(
                        "Downgrade",
                        "downgrade",
                        Empty.getDefaultInstance(),
                        (client, ignored) -> {
                            throw EtcdError.unsupported(
                                    "downgrades", "use 'concord backup restore'");
                        });
    }

    private Message status(Client client) {
        client.requireUser();
        Status status = node.concord().status();
        StoreMemory memory = node.concord().memory();
        long bytes = Math.max(1, memory.heldBytes());
        String alarm = "memberID:" + node.id() + " alarm:NOSPACE ";
        return StatusResponse.newBuilder()
                .setHeader(node.header(status.revision()))
                .setVersion(Node.ETCD_VERSION)
                .setDbSize(bytes)
                .setDbSizeInUse(bytes)
                .setDbSizeQuota(memory.maxBytes())
                .setStorageVersion(Probes.CLUSTER_VERSION)
                .setDowngradeInfo(Empty.getDefaultInstance())
                .setLeader(status.leader().map(node::idOf).orElse(0L))
                .setRaftIndex(status.commitIndex())
                .setRaftTerm(status.term())
                .setIsLearner(status.role() == Role.LEARNER)
                .setRaftAppliedIndex(status.appliedIndex())
                .addAllErrors(space.isRaised() ? List.of(alarm) : List.of())
                .addAllErrors(status.problem().stream().toList())
                .build();
    }

    private Message alarm(Client client, AlarmRequest request) {
        if (request.getAction() == AlarmRequest.Action.ACTIVATE) {
            throw EtcdError.unsupported(
                    "raising alarms", "limits.store-max-bytes stops and resumes writes by itself");
        }
        client.requireUser();
        boolean isListed = request.getAlarm() != AlarmType.CORRUPT && space.isRaised();
        if (isListed && request.getAction() == AlarmRequest.Action.DEACTIVATE) {
            space.disarm();
            isListed = !space.isRaised(); // the answer lists the alarms that have ended
        }
        var response = AlarmResponse.newBuilder().setHeader(node.header());
        if (isListed) {
            response.addAlarmsBuilder().setMemberID(node.id()).setAlarm(AlarmType.NOSPACE);
        }
        return response.build();
    }

    private Message nothingToDo(Client client) {
        client.requireUser();
        return node.acknowledged();
    }

    private Message hashKv(Client client, RevisionRequest request) {
        HashResponse.Builder hash = hash(client, request.getRevision());
        return hash.setHashRevision(
                        request.getRevision() > 0
                                ? request.getRevision()
                                : hash.getHeader().getRevision())
                .setCompactRevision(compaction.revision(Consistency.EVENTUAL))
                .build();
    }

    /// Hashes the entries at a revision. Members agree with each other, but not with etcd.
    private HashResponse.Builder hash(Client client, long revision) {
        long newest = client.ask(new ProtocolRequest.GetRevision());
        Range all =
                compaction.at(Range.all(), revision > 0 ? revision : newest, Consistency.EVENTUAL);
        CRC32C hash = new CRC32C();
        hash.update(0); // clients take a hash of 0 for a missing one
        try (Stream<Entry> entries =
                client.ask(new KeyRequest.StreamRange(all), Consistency.EVENTUAL)) {
            entries.forEach(it -> hash.update(Keys.message(it).toByteArray()));
        }
        return HashResponse.newBuilder()
                .setHeader(node.header(newest))
                .setHash((int) hash.getValue());
    }

    private static void snapshot(Client client, Consumer<Message> answers) {
        try (BackupDownload download = client.access().backups().download()) {
            SnapshotSender.send(download, answers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
