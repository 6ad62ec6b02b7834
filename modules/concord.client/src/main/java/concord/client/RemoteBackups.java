package concord.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import concord.client.policy.Repeat;
import concord.core.Backup;
import concord.core.BackupDownload;
import concord.core.ConcordException;
import concord.core.Restored;
import concord.core.request.BackupRequest;
import concord.core.request.Changed;
import concord.proto.Backups;
import concord.proto.v1.BackupFile;
import concord.proto.v1.BackupGrpc;
import concord.proto.v1.CleanupBackupsRequest;
import concord.proto.v1.ContinueAboveRequest;
import concord.proto.v1.CreateBackupRequest;
import concord.proto.v1.CreateBackupResponse;
import concord.proto.v1.DownloadBackupRequest;
import concord.proto.v1.ListBackupsRequest;
import concord.proto.v1.RestoreBackupRequest;
import concord.proto.v1.RestoreBackupResponse;
import concord.proto.v1.VerifyBackupRequest;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Backup operations on the current server.
///
/// The stream of a download is not thread-safe.
final class RemoteBackups {

    /// A chunk size that every server accepts.
    private static final int PIECE_BYTES = 32 << 10;

    /// Long, because the server writes the whole backup before it sends the first byte.
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Remote remote;

    RemoteBackups(Remote remote) {
        this.remote = remote;
    }

    Object answer(BackupRequest<?> request) {
        return switch (request) {
            case BackupRequest.Create create -> create();
            case BackupRequest.Download download -> download(create(true));
            case BackupRequest.DownloadStored(String name) -> download(stored(name));
            case BackupRequest.ListAll listAll -> list();
            case BackupRequest.Verify(String name) -> verify(name);
            case BackupRequest.VerifyFile(InputStream file) -> verify(file);
            case BackupRequest.Restore(String name) -> restore(name);
            case BackupRequest.RestoreFile(InputStream file) -> restore(file);
            case BackupRequest.ContinueAbove(long revision) -> continueAbove(revision);
            case BackupRequest.CleanUp cleanUp -> cleanup();
            case BackupRequest.CleanUpBut(int count, Duration age) -> cleanup(count, age);
        };
    }

    private Backup create() {
        try (var incoming = create(false)) {
            return first(incoming);
        }
    }

    private static BackupDownload download(ResponseStream<CreateBackupResponse> incoming) {
        try {
            return new IncomingBackup(first(incoming), new Pieces(incoming), incoming);
        } catch (Throwable e) {
            incoming.close();
            throw e;
        }
    }

    private ResponseStream<CreateBackupResponse> create(boolean send) {
        var request = CreateBackupRequest.newBuilder().setSend(send).build();
        return remote.calls()
                .open(
                        BackupGrpc.getCreateMethod(),
                        request,
                        Repeat.UNSEEN_WRITE, // a retry would add a backup
                        remote.calls().connections().budget(TIMEOUT));
    }

    private ResponseStream<CreateBackupResponse> stored(String name) {
        var request = DownloadBackupRequest.newBuilder().setName(name).build();
        return remote.calls()
                .open(
                        BackupGrpc.getDownloadMethod(),
                        request,
                        Repeat.READ,
                        remote.calls().connections().budget(TIMEOUT));
    }

    private static Backup first(ResponseStream<CreateBackupResponse> incoming) {
        return Backups.backup(incoming.waited(TIMEOUT).orElseThrow().getFile());
    }

    private record IncomingBackup(
            Backup backup, InputStream stream, ResponseStream<CreateBackupResponse> incoming)
            implements BackupDownload {

        @Override
        public void close() {
            incoming.close();
        }
    }

    /// Reads the file from the chunks that follow the first message.
    private static final class Pieces extends InputStream {

        private final ResponseStream<CreateBackupResponse> incoming;
        private InputStream piece = InputStream.nullInputStream();

        Pieces(ResponseStream<CreateBackupResponse> incoming) {
            this.incoming = incoming;
        }

        @Override
        public int read() throws IOException {
            return fill() ? piece.read() : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return length == 0 || fill() ? piece.read(target, offset, length) : -1;
        }

        private boolean fill() throws IOException {
            while (piece.available() == 0) {
                Optional<CreateBackupResponse> next = incoming.waited(TIMEOUT);
                if (next.isEmpty()) {
                    return false;
                }
                piece = next.get().getPiece().newInput();
            }
            return true;
        }
    }

    private List<Backup> list() {
        var request = ListBackupsRequest.getDefaultInstance();
        return backups(remote.read(BackupGrpc.getListMethod(), request).getFilesList());
    }

    private Backup verify(String name) {
        var named = VerifyBackupRequest.newBuilder().setName(name).build();
        return verified(sink -> sink.send(named));
    }

    private Backup verify(InputStream file) {
        return verified(sink -> {
            var part = VerifyBackupRequest.newBuilder();
            if (sendPieces(file, it -> sink.send(part.setPiece(it).build()))) {
                sink.send(part.setEnd(true).build());
            }
        });
    }

    private Backup verified(Calls.Upload<VerifyBackupRequest> upload) {
        return Backups.backup(remote.upload(BackupGrpc.getVerifyMethod(), upload, false).getFile());
    }

    /// @return whether the server accepted the whole file
    private static boolean sendPieces(InputStream file, RequestStream.Sink<ByteString> sink)
            throws IOException {
        for (byte[] piece = file.readNBytes(PIECE_BYTES);
                piece.length > 0;
                piece = file.readNBytes(PIECE_BYTES)) {
            if (!sink.send(UnsafeByteOperations.unsafeWrap(piece))) {
                return false;
            }
        }
        return true;
    }

    private Restored restore(String name) {
        var named = RestoreBackupRequest.newBuilder().setName(name).build();
        return restored(sink -> sink.send(named));
    }

    private Restored restore(InputStream file) {
        return restored(sink -> {
            var part = RestoreBackupRequest.newBuilder();
            if (sendPieces(file, it -> sink.send(part.setPiece(it).build()))) {
                sink.send(part.setEnd(true).build());
            }
        });
    }

    private Restored restored(Calls.Upload<RestoreBackupRequest> upload) {
        RestoreBackupResponse response = remote.upload(BackupGrpc.getRestoreMethod(), upload, true);
        return new Restored(
                response.getRevision(), response.getKeys(), Backups.backup(response.getFile()));
    }

    private Changed continueAbove(long revision) {
        var request = ContinueAboveRequest.newBuilder().setRevision(revision).build();
        return new Changed(
                1, remote.write(BackupGrpc.getContinueAboveMethod(), request).getRevision());
    }

    private List<Backup> cleanup() {
        return cleanup(CleanupBackupsRequest.getDefaultInstance());
    }

    private List<Backup> cleanup(int keepCount, Duration keepAge) {
        if (!keepAge.equals(Duration.ofDays(keepAge.toDays()))
                || keepAge.toDays() > Integer.MAX_VALUE) {
            throw new ConcordException.InvalidRequest(
                    "the retention age is " + keepAge + "; it must be in whole days");
        }
        return cleanup(
                CleanupBackupsRequest.newBuilder()
                        .setKeepCount(keepCount)
                        .setKeepDays((int) keepAge.toDays())
                        .build());
    }

    private List<Backup> cleanup(CleanupBackupsRequest request) {
        return backups(remote.administer(BackupGrpc.getCleanupMethod(), request).getFilesList());
    }

    private static List<Backup> backups(List<BackupFile> files) {
        return files.stream().map(Backups::backup).toList();
    }
}
