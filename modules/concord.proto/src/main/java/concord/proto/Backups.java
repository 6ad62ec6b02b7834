package concord.proto;

import concord.core.Backup;
import concord.proto.v1.BackupFile;
import java.time.Instant;
import java.util.Optional;

/// Backup metadata.
public final class Backups {

    private Backups() {}

    /// A backup as a message.
    public static BackupFile message(Backup backup) {
        var file =
                BackupFile.newBuilder()
                        .setName(backup.name())
                        .setBytes(backup.bytes())
                        .setCreatedAtMillis(backup.createdAt().toEpochMilli())
                        .setCluster(backup.cluster())
                        .setNode(backup.node())
                        .setRelease(backup.release())
                        .setRevision(backup.revision())
                        .setLogTimeMillis(backup.logTime().toEpochMilli())
                        .setKeys(backup.keys())
                        .setStateHash(backup.stateHash());
        backup.problem().ifPresent(file::setProblem);
        return file.build();
    }

    /// The backup that a message has.
    public static Backup backup(BackupFile file) {
        return new Backup(
                file.getName(),
                file.getBytes(),
                Instant.ofEpochMilli(file.getCreatedAtMillis()),
                file.getCluster(),
                file.getNode(),
                file.getRelease(),
                file.getRevision(),
                Instant.ofEpochMilli(file.getLogTimeMillis()),
                file.getKeys(),
                file.getStateHash(),
                file.hasProblem() ? Optional.of(file.getProblem()) : Optional.empty());
    }
}
