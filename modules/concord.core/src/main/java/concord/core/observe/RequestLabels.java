package concord.core.observe;

import concord.core.CountedRange;
import concord.core.DeleteRange;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Range;
import concord.core.Txn;
import concord.core.auth.Secrets;
import concord.core.request.AccessRequest;
import concord.core.request.AuditRequest;
import concord.core.request.BackupRequest;
import concord.core.request.HoldRequest;
import concord.core.request.IndexRequest;
import concord.core.request.KeyRequest;
import concord.core.request.LeaseRequest;
import concord.core.request.MemberRequest;
import concord.core.request.ProtocolRequest;
import concord.core.request.Request;
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import org.jspecify.annotations.Nullable;

/// Names each request for metrics, traces and the audit trail.
final class RequestLabels {

    private RequestLabels() {}

    /// Null for a request that is not observed.
    static @Nullable OperationKind kind(Request<?> request) {
        return switch (request) {
            case KeyRequest.Write<?> it -> OperationKind.of(it.mutation());
            case KeyRequest.Read it -> OperationKind.KV_GET;
            case KeyRequest.Execute it -> written(it.txn());
            case KeyRequest.ExecuteAll it -> OperationKind.KV_BULK;
            case KeyRequest.ReadAt it -> OperationKind.KV_GET;
            case KeyRequest.ReadAll it -> OperationKind.KV_GET_ALL;
            case KeyRequest.ListRange it -> OperationKind.KV_LIST;
            case KeyRequest.StreamRange it -> OperationKind.KV_STREAM;
            case KeyRequest.CountRange it -> OperationKind.KV_COUNT;
            case KeyRequest.Find it -> OperationKind.QUERY_LIST;
            case KeyRequest.StreamFound it -> OperationKind.QUERY_STREAM;
            case KeyRequest.CountFound it -> OperationKind.QUERY_COUNT;
            case KeyRequest.DeleteFound it -> OperationKind.QUERY_DELETE;
            case KeyRequest.Explain it -> OperationKind.QUERY_EXPLAIN;
            case KeyRequest.Follow it -> OperationKind.WATCH_OPEN;
            case KeyRequest.Compact it -> OperationKind.HISTORY_COMPACT;
            case IndexRequest.Create it -> OperationKind.INDEX_CREATE;
            case IndexRequest.Drop it -> OperationKind.INDEX_DROP;
            case IndexRequest.Get it -> OperationKind.INDEX_GET;
            case IndexRequest.ListAll it -> OperationKind.INDEX_LIST;
            case IndexRequest.LookUp it -> OperationKind.INDEX_LOOKUP;
            case LeaseRequest.Grant it -> OperationKind.LEASE_GRANT;
            case LeaseRequest.GrantChosen it -> OperationKind.LEASE_GRANT;
            case LeaseRequest.GrantAndPut it -> OperationKind.KV_PUT;
            case LeaseRequest.KeepAlive it -> OperationKind.LEASE_KEEP_ALIVE;
            case LeaseRequest.Revoke it -> OperationKind.LEASE_REVOKE;
            case LeaseRequest.Get it -> OperationKind.LEASE_GET;
            case LeaseRequest.Keys it -> OperationKind.LEASE_KEYS;
            case LeaseRequest.ListAll it -> OperationKind.LEASE_LIST;
            case HoldRequest.Acquire _ -> OperationKind.KV_PUT;
            case HoldRequest.Renew _ -> OperationKind.LEASE_KEEP_ALIVE;
            case HoldRequest.Release _ -> OperationKind.KV_BULK;
            case AccessRequest.CreateToken it -> OperationKind.TOKEN_CREATE;
            case AccessRequest.GetToken it -> OperationKind.TOKEN_GET;
            case AccessRequest.ListTokens it -> OperationKind.TOKEN_LIST;
            case AccessRequest.RevokeToken it -> OperationKind.TOKEN_REVOKE;
            case AccessRequest.Disable it -> OperationKind.AUTH_DISABLE;
            case AccessRequest.PutRole it -> OperationKind.ROLE_PUT;
            case AccessRequest.GetRole it -> OperationKind.ROLE_GET;
            case AccessRequest.ListRoles it -> OperationKind.ROLE_LIST;
            case AccessRequest.DropRole it -> OperationKind.ROLE_DROP;
            case MemberRequest.GetStatus it -> null;
            case MemberRequest.GetTime it -> null;
            case MemberRequest.GetClockGap it -> null;
            case MemberRequest.GetMemory it -> null;
            case MemberRequest.GetIdentity it -> null;
            case MemberRequest.ListMembers it -> OperationKind.CLUSTER_MEMBERS;
            case MemberRequest.Add it -> OperationKind.CLUSTER_ADD;
            case MemberRequest.Remove it -> OperationKind.CLUSTER_REMOVE;
            case MemberRequest.Replace it -> OperationKind.CLUSTER_REPLACE;
            case MemberRequest.Transfer it -> OperationKind.CLUSTER_TRANSFER;
            case MemberRequest.CompareStates it -> OperationKind.CLUSTER_COMPARE;
            case BackupRequest.Create it -> OperationKind.BACKUP_CREATE;
            case BackupRequest.Download it -> OperationKind.BACKUP_CREATE;
            case BackupRequest.DownloadStored it -> OperationKind.BACKUP_DOWNLOAD;
            case BackupRequest.ListAll it -> OperationKind.BACKUP_LIST;
            case BackupRequest.Verify it -> OperationKind.BACKUP_VERIFY;
            case BackupRequest.VerifyFile it -> OperationKind.BACKUP_VERIFY;
            case BackupRequest.Restore it -> OperationKind.BACKUP_RESTORE;
            case BackupRequest.RestoreFile it -> OperationKind.BACKUP_RESTORE;
            case BackupRequest.ContinueAbove it -> OperationKind.BACKUP_CONTINUE_ABOVE;
            case BackupRequest.CleanUp it -> OperationKind.BACKUP_CLEANUP;
            case BackupRequest.CleanUpBut it -> OperationKind.BACKUP_CLEANUP;
            case AuditRequest.Find it -> OperationKind.AUDIT_QUERY;
            case AuditRequest.Tell it -> OperationKind.AUDIT_QUERY;
            case AuditRequest.Export it -> OperationKind.AUDIT_QUERY;
            case AuditRequest.Verify it -> OperationKind.AUDIT_VERIFY;
            case AuditRequest.GetStatistics it -> OperationKind.AUDIT_STATS;
            case AuditRequest.Rotate it -> OperationKind.AUDIT_ROTATE;
            case AuditRequest.GetCounts it -> null;
            case ProtocolRequest.Inspect it -> inspected(it.txn());
            case ProtocolRequest.OpenSession it -> null;
            case ProtocolRequest.GetRevision it -> null;
            case ProtocolRequest.IsDiskFull it -> null;
            case ProtocolRequest.ListSeats it -> null;
            case ProtocolRequest.ChangeSeat it ->
                    switch (it.change()) {
                        case RESERVE, PROMOTE -> OperationKind.CLUSTER_ADD;
                        case CANCEL -> OperationKind.CLUSTER_REMOVE;
                        case MOVE -> OperationKind.CLUSTER_REPLACE;
                    };
            case ProtocolRequest.GetAttribute it -> null;
            case ProtocolRequest.SetAttribute it -> it.kind();
        };
    }

    /// The keys or the name that a request concerns.
    static Subject subject(Request<?> request) {
        return switch (request) {
            case KeyRequest.Write<?> it -> Subject.of(it.mutation().key());
            case KeyRequest.Read it -> Subject.of(it.key());
            case KeyRequest.Execute it -> Subject.of(it.txn());
            case KeyRequest.ExecuteAll it -> Subject.ofOperations(it.operations());
            case KeyRequest.ReadAt it -> Subject.of(it.key());
            case KeyRequest.ReadAll it -> Subject.of(it.keys());
            case KeyRequest.ListRange it -> Subject.of(it.range());
            case KeyRequest.StreamRange it -> Subject.of(it.range());
            case KeyRequest.CountRange it -> Subject.of(it.range());
            case KeyRequest.Find it -> Subject.of(KeyRequest.range(it.query()));
            case KeyRequest.StreamFound it -> Subject.of(KeyRequest.range(it.query()));
            case KeyRequest.CountFound it -> Subject.of(KeyRequest.range(it.query()));
            case KeyRequest.DeleteFound it -> Subject.of(KeyRequest.range(it.query()));
            case KeyRequest.Explain it -> Subject.of(KeyRequest.range(it.query()));
            case KeyRequest.Follow it -> Subject.of(it.watch().range());
            case KeyRequest.Compact it -> Subject.NONE;
            case IndexRequest.Create it -> Subject.named(it.index().name());
            case IndexRequest.Drop it -> Subject.named(it.name());
            case IndexRequest.Get it -> Subject.named(it.name());
            case IndexRequest.ListAll it -> Subject.NONE;
            case IndexRequest.LookUp it -> Subject.named(it.name());
            case LeaseRequest.Grant it -> Subject.NONE;
            case LeaseRequest.GrantChosen it -> lease(it.id());
            case LeaseRequest.GrantAndPut it -> Subject.of(it.put().key());
            case LeaseRequest.KeepAlive it -> lease(it.id());
            case LeaseRequest.Revoke it -> lease(it.id());
            case LeaseRequest.Get it -> lease(it.id());
            case LeaseRequest.Keys it -> lease(it.id());
            case LeaseRequest.ListAll it -> Subject.NONE;
            case HoldRequest<?> it -> subject(it.write());
            case AccessRequest.CreateToken it -> Subject.named(it.name());
            case AccessRequest.GetToken it -> Subject.named(Secrets.id(it.id()));
            case AccessRequest.ListTokens it -> Subject.NONE;
            case AccessRequest.RevokeToken it -> Subject.named(Secrets.id(it.id()));
            case AccessRequest.Disable it -> Subject.NONE;
            case AccessRequest.PutRole it -> Subject.named(it.role().name());
            case AccessRequest.GetRole it -> Subject.named(it.name());
            case AccessRequest.ListRoles it -> Subject.NONE;
            case AccessRequest.DropRole it -> Subject.named(it.name());
            case MemberRequest.GetStatus it -> Subject.NONE;
            case MemberRequest.GetTime it -> Subject.NONE;
            case MemberRequest.GetClockGap it -> Subject.NONE;
            case MemberRequest.GetMemory it -> Subject.NONE;
            case MemberRequest.GetIdentity it -> Subject.NONE;
            case MemberRequest.ListMembers it -> Subject.NONE;
            case MemberRequest.Add it -> Subject.named(it.id());
            case MemberRequest.Remove it -> Subject.named(it.id());
            case MemberRequest.Replace it -> Subject.named(it.id());
            case MemberRequest.Transfer it -> Subject.named(it.id());
            case MemberRequest.CompareStates it -> Subject.NONE;
            case BackupRequest.Create it -> Subject.NONE;
            case BackupRequest.Download it -> Subject.NONE;
            case BackupRequest.DownloadStored it -> Subject.named(it.name());
            case BackupRequest.ListAll it -> Subject.NONE;
            case BackupRequest.Verify it -> Subject.named(it.name());
            case BackupRequest.VerifyFile it -> Subject.NONE;
            case BackupRequest.Restore it -> Subject.named(it.name());
            case BackupRequest.RestoreFile it -> Subject.NONE;
            case BackupRequest.ContinueAbove it -> Subject.NONE;
            case BackupRequest.CleanUp it -> Subject.NONE;
            case BackupRequest.CleanUpBut it -> Subject.NONE;
            case AuditRequest.Find it -> Subject.NONE;
            case AuditRequest.Tell it -> Subject.of(it.key());
            case AuditRequest.Export it -> Subject.NONE;
            case AuditRequest.Verify it -> Subject.NONE;
            case AuditRequest.GetStatistics it -> Subject.NONE;
            case AuditRequest.Rotate it -> Subject.NONE;
            case AuditRequest.GetCounts it -> Subject.NONE;
            case ProtocolRequest.Inspect it -> Subject.of(it.txn());
            case ProtocolRequest.OpenSession it -> Subject.NONE;
            case ProtocolRequest.GetRevision it -> Subject.NONE;
            case ProtocolRequest.IsDiskFull it -> Subject.NONE;
            case ProtocolRequest.ListSeats it -> Subject.NONE;
            case ProtocolRequest.ChangeSeat it ->
                    Subject.named(it.seat().isVacant() ? it.seat().address() : it.seat().name());
            case ProtocolRequest.GetAttribute it -> Subject.NONE;
            case ProtocolRequest.SetAttribute it -> it.subject();
        };
    }

    /// A transaction of one write is reported as that write: the remote client wraps each write in
    /// a transaction, so that it can be retried.
    private static OperationKind written(Txn txn) {
        Operation only = KeyRequest.only(txn);
        if (only instanceof Mutation<?> mutation) {
            return OperationKind.of(mutation);
        }
        return only instanceof DeleteRange ? OperationKind.KV_DELETE_RANGE : OperationKind.KV_TXN;
    }

    private static OperationKind inspected(Txn txn) {
        if (KeyRequest.only(txn) instanceof CountedRange(Range range)) {
            return range.onlyKey().isPresent() ? OperationKind.KV_GET : OperationKind.KV_LIST;
        }
        return OperationKind.KV_GET_ALL;
    }

    private static Subject lease(long id) {
        return Subject.named(Long.toString(id));
    }
}
