package concord.core.guard;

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

/// How a request is held to rights that its member may not have heard of yet.
enum Enforcement {
    /// It is checked again after its read barrier. A member's own status has no barrier, because it
    /// must be available without a leader.
    READ,
    /// Its command carries a permit.
    WRITE,
    /// It neither is one command nor reads the store, so it is checked after a barrier of its own.
    ADMINISTRATION,

    /// It secures data. A member without a majority goes by the rights that it has applied, as for
    /// an eventual read.
    RESCUE;

    static Enforcement of(Request<?> request) {
        return switch (request) {
            case KeyRequest.Write<?> write -> WRITE;
            case KeyRequest.Execute execute -> WRITE;
            case KeyRequest.ExecuteAll executeAll -> WRITE;
            case KeyRequest.DeleteFound deleteFound -> WRITE;
            case KeyRequest.Compact compact -> WRITE;
            case IndexRequest.Create create -> WRITE;
            case IndexRequest.Drop drop -> WRITE;
            case HoldRequest<?> _ -> WRITE;
            case LeaseRequest.Grant grant -> WRITE;
            case LeaseRequest.GrantChosen grantChosen -> WRITE;
            case LeaseRequest.GrantAndPut grantAndPut -> WRITE;
            case LeaseRequest.KeepAlive keepAlive -> WRITE;
            case LeaseRequest.Revoke revoke -> WRITE;
            case AccessRequest.CreateToken createToken -> WRITE;
            case AccessRequest.RevokeToken revokeToken -> WRITE;
            case AccessRequest.Disable disable -> WRITE;
            case AccessRequest.PutRole putRole -> WRITE;
            case AccessRequest.DropRole dropRole -> WRITE;
            case ProtocolRequest.SetAttribute setAttribute -> WRITE;
            case ProtocolRequest.OpenSession openSession -> WRITE;
            case ProtocolRequest.Inspect inspect -> READ;
            case ProtocolRequest.GetRevision getRevision -> READ;
            case ProtocolRequest.IsDiskFull isDiskFull -> READ;
            case ProtocolRequest.ListSeats listSeats -> READ;
            case ProtocolRequest.GetAttribute getAttribute -> READ;
            case KeyRequest.Read read -> READ;
            case KeyRequest.ReadAt readAt -> READ;
            case KeyRequest.ReadAll readAll -> READ;
            case KeyRequest.ListRange listRange -> READ;
            case KeyRequest.StreamRange streamRange -> READ;
            case KeyRequest.CountRange countRange -> READ;
            case KeyRequest.Find find -> READ;
            case KeyRequest.StreamFound streamFound -> READ;
            case KeyRequest.CountFound countFound -> READ;
            case KeyRequest.Explain explain -> READ;
            case KeyRequest.Follow follow -> READ;
            case IndexRequest.Get get -> READ;
            case IndexRequest.ListAll listAll -> READ;
            case IndexRequest.LookUp lookUp -> READ;
            case LeaseRequest.Get get -> READ;
            case LeaseRequest.Keys keys -> READ;
            case LeaseRequest.ListAll listAll -> READ;
            case AccessRequest.GetToken getToken -> READ;
            case AccessRequest.ListTokens listTokens -> READ;
            case AccessRequest.GetRole getRole -> READ;
            case AccessRequest.ListRoles listRoles -> READ;
            case MemberRequest.GetStatus getStatus -> READ;
            case MemberRequest.GetTime getTime -> READ;
            case MemberRequest.GetClockGap getClockGap -> READ;
            case MemberRequest.GetMemory getMemory -> READ;
            case MemberRequest.GetIdentity getIdentity -> READ;
            case MemberRequest.ListMembers listMembers -> READ;
            case ProtocolRequest.ChangeSeat changeSeat -> ADMINISTRATION;
            case MemberRequest.Add add -> ADMINISTRATION;
            case MemberRequest.Remove remove -> ADMINISTRATION;
            case MemberRequest.Replace replace -> ADMINISTRATION;
            case MemberRequest.Transfer transfer -> ADMINISTRATION;
            case MemberRequest.CompareStates states -> ADMINISTRATION;
            case BackupRequest.Create create -> RESCUE;
            case BackupRequest.Download download -> RESCUE;
            case BackupRequest.DownloadStored stored -> RESCUE;
            case BackupRequest.ListAll listAll -> RESCUE;
            case BackupRequest.Verify verify -> RESCUE;
            case BackupRequest.VerifyFile verifyFile -> RESCUE;
            case BackupRequest<?> backupRequest -> ADMINISTRATION;
            case AuditRequest<?> auditRequest -> ADMINISTRATION;
        };
    }
}
