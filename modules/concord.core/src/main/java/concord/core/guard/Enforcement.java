package concord.core.guard;

import concord.core.request.AccessRequest;
import concord.core.request.AuditRequest;
import concord.core.request.BackupRequest;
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
    ADMINISTRATION;

    static Enforcement of(Request<?> request) {
        return switch (request) {
            case KeyRequest.Write<?> _,
                    KeyRequest.Execute _,
                    KeyRequest.ExecuteAll _,
                    KeyRequest.DeleteFound _,
                    KeyRequest.Compact _,
                    IndexRequest.Create _,
                    IndexRequest.Drop _,
                    LeaseRequest.Grant _,
                    LeaseRequest.GrantChosen _,
                    LeaseRequest.KeepAlive _,
                    LeaseRequest.Revoke _,
                    AccessRequest.CreateToken _,
                    AccessRequest.RevokeToken _,
                    AccessRequest.PutRole _,
                    AccessRequest.DropRole _,
                    ProtocolRequest.SetAttribute _ ->
                    WRITE;
            case ProtocolRequest.Inspect _,
                    ProtocolRequest.GetRevision _,
                    ProtocolRequest.GetAttribute _,
                    KeyRequest.Read _,
                    KeyRequest.ReadAt _,
                    KeyRequest.ReadAll _,
                    KeyRequest.ListRange _,
                    KeyRequest.StreamRange _,
                    KeyRequest.CountRange _,
                    KeyRequest.Find _,
                    KeyRequest.StreamFound _,
                    KeyRequest.CountFound _,
                    KeyRequest.Explain _,
                    KeyRequest.Follow _,
                    IndexRequest.Get _,
                    IndexRequest.ListAll _,
                    IndexRequest.LookUp _,
                    LeaseRequest.Get _,
                    LeaseRequest.Keys _,
                    LeaseRequest.ListAll _,
                    AccessRequest.GetToken _,
                    AccessRequest.ListTokens _,
                    AccessRequest.GetRole _,
                    AccessRequest.ListRoles _,
                    MemberRequest.GetStatus _,
                    MemberRequest.GetTime _,
                    MemberRequest.GetIdentity _,
                    MemberRequest.ListMembers _ ->
                    READ;
            case MemberRequest.Add _,
                    MemberRequest.Remove _,
                    MemberRequest.Replace _,
                    MemberRequest.Transfer _,
                    MemberRequest.CompareStates _,
                    BackupRequest<?> _,
                    AuditRequest<?> _ ->
                    ADMINISTRATION;
        };
    }
}
