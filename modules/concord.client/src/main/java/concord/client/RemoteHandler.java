package concord.client;

import com.google.protobuf.MessageLite;
import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Index;
import concord.core.Key;
import concord.core.Lease;
import concord.core.Lifetime;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.IssuedToken;
import concord.core.auth.Secrets;
import concord.core.auth.Token;
import concord.core.request.AccessRequest;
import concord.core.request.Attachments;
import concord.core.request.AuditRequest;
import concord.core.request.BackupRequest;
import concord.core.request.Changed;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.request.HoldRequest;
import concord.core.request.IndexRequest;
import concord.core.request.KeyRequest;
import concord.core.request.LeaseRequest;
import concord.core.request.MemberRequest;
import concord.core.request.ProtocolRequest;
import concord.core.request.QueueServer;
import concord.core.request.Request;
import concord.core.spi.StoreMemory;
import concord.proto.Access;
import concord.proto.Entries;
import concord.proto.Leases;
import concord.proto.Members;
import concord.proto.v1.AddLearnerRequest;
import concord.proto.v1.AddMemberRequest;
import concord.proto.v1.AuthGrpc;
import concord.proto.v1.ClusterGrpc;
import concord.proto.v1.CreateIndexRequest;
import concord.proto.v1.CreateTokenRequest;
import concord.proto.v1.DisableAuthenticationRequest;
import concord.proto.v1.DropIndexRequest;
import concord.proto.v1.DropRoleRequest;
import concord.proto.v1.GetRoleRequest;
import concord.proto.v1.GetTokenRequest;
import concord.proto.v1.GrantRequest;
import concord.proto.v1.IndexDefinition;
import concord.proto.v1.IndexGrpc;
import concord.proto.v1.InfoRequest;
import concord.proto.v1.InfoResponse;
import concord.proto.v1.KeepAliveRequest;
import concord.proto.v1.LeaseGrpc;
import concord.proto.v1.ListIndexesRequest;
import concord.proto.v1.ListLeasesRequest;
import concord.proto.v1.ListRolesRequest;
import concord.proto.v1.ListTokensRequest;
import concord.proto.v1.LookupRequest;
import concord.proto.v1.LookupResponse;
import concord.proto.v1.MembersRequest;
import concord.proto.v1.MembersResponse;
import concord.proto.v1.PutRoleIfRequest;
import concord.proto.v1.PutRoleRequest;
import concord.proto.v1.RemoveMemberRequest;
import concord.proto.v1.RevokeRequest;
import concord.proto.v1.RevokeTokenRequest;
import concord.proto.v1.TransferRequest;
import concord.proto.v1.ValueRange;
import io.grpc.MethodDescriptor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Sends requests to servers.
///
/// @param client the calls of the client, with its default options
/// @param attachments the state that the recipes keep for the client
record RemoteHandler(Remote client, Attachments attachments) implements Handler, QueueServer {

    /// The timeout of a membership change, which includes a new member catching up.
    private static final Duration CHANGE = Duration.ofMinutes(10);

    private static final ResumableEntries.Kind<LookupRequest, LookupResponse> LOOKUP =
            new ResumableEntries.Kind<>(
                    IndexGrpc.getLookupMethod(),
                    LookupResponse::getEntriesList,
                    LookupResponse::getRevision,
                    ResumeRequests::of);

    private RemoteKeys keys(Context context) {
        return new RemoteKeys(client.with(context));
    }

    @Override
    public boolean hasEnded() {
        return client.calls().connections().isClosed();
    }

    @Override
    public boolean hasConnected() {
        return client.calls().hasConnected();
    }

    @Override
    public Joined join(LeaseRequest.GrantAndPut request, Context context) {
        return RemoteQueues.join(request, client.with(context));
    }

    @Override
    public Optional<Entry> read(Key key, Context context) {
        return keys(context)
                .read(
                        key,
                        OptionalLong.empty(),
                        client.calls().connections().budget(context.timeout()));
    }

    @Override
    @SuppressWarnings("unchecked") // each case returns its request's result type
    public <R> R handle(Request<R> request, Context context) {
        return (R) answer(request, context);
    }

    @Override
    @SuppressWarnings("unchecked") // as above
    public <R> CompletableFuture<R> begin(Request.Pipelined<R> request, Context context) {
        Budget budget = client.calls().connections().budget(context.timeout());
        RemoteKeys keys = keys(context);
        return (CompletableFuture<R>)
                switch (request) {
                    case KeyRequest.Update<?> write -> keys.begin(write, budget);
                    case KeyRequest.Read(Key key) ->
                            client.async()
                                    .read(
                                            budget,
                                            () -> keys.read(key, OptionalLong.empty(), budget));
                };
    }

    private Object answer(Request<?> request, Context context) {
        Remote remote = client.with(context);
        return switch (request) {
            case KeyRequest<?> key -> new RemoteKeys(remote).answer(key);
            case LeaseRequest<?> lease -> answer(lease, remote);
            case IndexRequest<?> index -> answer(index, remote);
            case AccessRequest<?> access -> answer(access, remote);
            case MemberRequest<?> member -> answer(member, remote);
            case BackupRequest<?> backup -> new RemoteBackups(remote).answer(backup);
            case ProtocolRequest<?> _, HoldRequest<?> _ ->
                    throw new IllegalArgumentException("only a local member answers " + request);
            case AuditRequest<?> auditRequest ->
                    throw new ConcordException.InvalidRequest(
                            "this client cannot read the audit trail; use HTTP or 'concord audit'");
        };
    }

    private static Object answer(LeaseRequest<?> request, Remote remote) {
        return switch (request) {
            case LeaseRequest.Grant(Duration ttl) -> grant(0, ttl, remote);
            case LeaseRequest.GrantChosen(long id, Duration ttl) -> grant(id, ttl, remote);
            case LeaseRequest.GrantAndPut grantAndPut ->
                    throw new IllegalArgumentException("only a local member answers " + request);
            case LeaseRequest.KeepAlive(long id) -> {
                // Uses the stream for a single request and response.
                var response =
                        remote.write(
                                LeaseGrpc.getKeepAliveMethod(),
                                KeepAliveRequest.newBuilder().setId(id).build());
                if (!response.hasLease()) {
                    throw new ConcordException.NotFound("there is no lease " + id);
                }
                yield Leases.lease(response.getLease());
            }
            case LeaseRequest.Revoke(long id) ->
                    change(
                            remote,
                            LeaseGrpc.getRevokeMethod(),
                            RevokeRequest.newBuilder().setId(id).build());
            case LeaseRequest.Get(long id) ->
                    lease(id, remote).map(info -> Leases.lease(info.getLease()));
            case LeaseRequest.Keys(long id) ->
                    lease(id, remote)
                            .map(info -> info.getKeysList().stream().map(Entries::key).toList())
                            .orElse(List.of());
            case LeaseRequest.ListAll listAll ->
                    remote
                            .read(
                                    LeaseGrpc.getListMethod(),
                                    ListLeasesRequest.newBuilder()
                                            .setConsistency(remote.consistency())
                                            .build())
                            .getLeasesList()
                            .stream()
                            .map(Leases::lease)
                            .toList();
        };
    }

    /// @param id the chosen id, or 0
    private static Lease grant(long id, Duration ttl, Remote remote) {
        var request =
                GrantRequest.newBuilder()
                        .setId(id)
                        .setTtlMillis(Lifetime.checked(ttl).toMillis())
                        .build();

        return Leases.lease(remote.write(LeaseGrpc.getGrantMethod(), request).getLease());
    }

    private static Optional<InfoResponse> lease(long id, Remote remote) {
        var request =
                InfoRequest.newBuilder().setId(id).setConsistency(remote.consistency()).build();
        return found(() -> remote.read(LeaseGrpc.getInfoMethod(), request));
    }

    /// Runs a read and maps "not found" to an empty result.
    private static <T> Optional<T> found(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (ConcordException.NotFound e) {
            return Optional.empty();
        }
    }

    private static <Q, R extends MessageLite> Changed change(
            Remote remote, MethodDescriptor<Q, R> method, Q request) {
        remote.write(method, request);
        return Changed.DONE;
    }

    private static <Q, R> Changed administer(
            Remote remote, MethodDescriptor<Q, R> method, Q request) {
        remote.administer(method, request);
        return Changed.DONE;
    }

    private static Changed dropped(boolean was) {
        return new Changed(was ? 1 : 0, 0);
    }

    private static Object answer(IndexRequest<?> request, Remote remote) {
        return switch (request) {
            case IndexRequest.Create(Index index) ->
                    change(
                            remote,
                            IndexGrpc.getCreateMethod(),
                            CreateIndexRequest.newBuilder()
                                    .setIndex(
                                            IndexDefinition.newBuilder()
                                                    .setName(index.name())
                                                    .setPointer(index.pointer())
                                                    .setUnique(index.unique()))
                                    .build());
            case IndexRequest.Drop(String name) ->
                    dropped(
                            remote.write(
                                            IndexGrpc.getDropMethod(),
                                            DropIndexRequest.newBuilder().setName(name).build())
                                    .getDropped());
            case IndexRequest.Get(String name) ->
                    indexes(remote).stream().filter(index -> index.name().equals(name)).findFirst();
            case IndexRequest.ListAll listAll -> indexes(remote);
            case IndexRequest.LookUp(String name, Value from, Value to, OptionalLong revision) -> {
                var lookUp =
                        LookupRequest.newBuilder()
                                .setName(name)
                                .setRange(
                                        ValueRange.newBuilder().setFrom(json(from)).setTo(json(to)))
                                .setConsistency(remote.consistency());
                revision.ifPresent(lookUp::setRevision);
                yield ResumableEntries.stream(remote, LOOKUP, lookUp.build());
            }
        };
    }

    private static List<Index> indexes(Remote remote) {
        var request = ListIndexesRequest.newBuilder().setConsistency(remote.consistency()).build();
        return remote.read(IndexGrpc.getListMethod(), request).getIndexesList().stream()
                .map(RemoteHandler::index)
                .toList();
    }

    private static Index index(IndexDefinition listed) {
        Index index = new Index(listed.getName(), listed.getPointer(), listed.getUnique());
        return listed.getIncludeRaw() ? index.includingRaw() : index;
    }

    private static String json(Value value) {
        if (!value.isJson()) {
            throw new ConcordException.InvalidRequest(
                    "the value to look up is raw bytes; an index holds only JSON values");
        }
        return new String(value.bytes(), StandardCharsets.UTF_8);
    }

    private static Object answer(AccessRequest<?> request, Remote remote) {
        return switch (request) {
            case AccessRequest.CreateToken create -> create(create, remote);
            case AccessRequest.GetToken(String id) -> {
                var get = GetTokenRequest.newBuilder().setId(Secrets.id(id)).build();
                yield found(() ->
                        Access.token(remote.read(AuthGrpc.getGetTokenMethod(), get).getToken()));
            }
            case AccessRequest.ListTokens listTokens ->
                    remote
                            .read(
                                    AuthGrpc.getListTokensMethod(),
                                    ListTokensRequest.getDefaultInstance())
                            .getTokensList()
                            .stream()
                            .map(Access::token)
                            .toList();
            case AccessRequest.RevokeToken(String id) ->
                    dropped(
                            remote.write(
                                            AuthGrpc.getRevokeTokenMethod(),
                                            RevokeTokenRequest.newBuilder()
                                                    .setId(Secrets.id(id))
                                                    .build())
                                    .getRevoked());
            case AccessRequest.Disable disable ->
                    administer(
                            remote,
                            AuthGrpc.getDisableAuthenticationMethod(),
                            DisableAuthenticationRequest.getDefaultInstance());
            case AccessRequest.PutRole(AccessRole role, var expected) when expected.isPresent() ->
                    change(
                            remote,
                            AuthGrpc.getPutRoleIfMethod(),
                            PutRoleIfRequest.newBuilder()
                                    .setRole(Access.message(role))
                                    .addAllExpected(
                                            expected.get().stream().map(Access::message).toList())
                                    .build());
            case AccessRequest.PutRole(AccessRole role, _) ->
                    change(
                            remote,
                            AuthGrpc.getPutRoleMethod(),
                            PutRoleRequest.newBuilder().setRole(Access.message(role)).build());
            case AccessRequest.GetRole(String name) -> {
                var get = GetRoleRequest.newBuilder().setName(name).build();
                yield found(
                        () -> Access.role(remote.read(AuthGrpc.getGetRoleMethod(), get).getRole()));
            }
            case AccessRequest.ListRoles listRoles ->
                    remote
                            .read(
                                    AuthGrpc.getListRolesMethod(),
                                    ListRolesRequest.getDefaultInstance())
                            .getRolesList()
                            .stream()
                            .map(Access::role)
                            .toList();
            case AccessRequest.DropRole(String name) ->
                    dropped(
                            remote.write(
                                            AuthGrpc.getDropRoleMethod(),
                                            DropRoleRequest.newBuilder().setName(name).build())
                                    .getDropped());
        };
    }

    private static IssuedToken create(AccessRequest.CreateToken create, Remote remote) {
        Token.check(create.name(), create.roles());
        var request =
                CreateTokenRequest.newBuilder().setName(create.name()).addAllRoles(create.roles());
        create.ttl().ifPresent(ttl -> request.setTtlMillis(Lifetime.checked(ttl).toMillis()));
        var response = remote.write(AuthGrpc.getCreateTokenMethod(), request.build());
        return new IssuedToken(Access.token(response.getToken()), response.getSecret());
    }

    private static Object answer(MemberRequest<?> request, Remote remote) {
        Remote patient = remote.with(remote.context().timeout(CHANGE));
        return switch (request) {
            case MemberRequest.GetStatus getStatus -> Members.status(remote.status());
            case MemberRequest.GetTime getTime ->
                    Instant.ofEpochMilli(remote.status().getTimeMillis());
            case MemberRequest.GetClockGap getClockGap ->
                    Duration.ofMillis(remote.status().getClockGapMillis());
            case MemberRequest.GetMemory getMemory ->
                    Optional.of(remote.status())
                            .map(it ->
                                    new StoreMemory(it.getMemoryBytes(), it.getMemoryMaxBytes()));
            case MemberRequest.GetIdentity getIdentity -> {
                MembersResponse response = members(remote);
                yield new Cluster.Identity(response.getClusterName(), response.getClusterId());
            }
            case MemberRequest.ListMembers listMembers ->
                    members(remote).getMembersList().stream().map(Members::member).toList();
            case MemberRequest.Add(String id, String address, boolean votes) ->
                    votes ? add(id, address, patient) : addLearner(id, address, patient);
            case MemberRequest.Remove(String id) -> remove(id, patient);
            case MemberRequest.Replace(String id, String newId, String address) ->
                    administer(
                            patient,
                            ClusterGrpc.getAddMethod(),
                            AddMemberRequest.newBuilder()
                                    .setId(newId)
                                    .setAddress(address)
                                    .setReplaces(id)
                                    .build());
            case MemberRequest.Transfer(String id) ->
                    administer(
                            patient,
                            ClusterGrpc.getTransferMethod(),
                            TransferRequest.newBuilder().setId(id).build());
            case MemberRequest.CompareStates states ->
                    throw new ConcordException.InvalidRequest(
                            "a client cannot compare member states; use Concord.cluster() in a"
                                    + " member's own process");
        };
    }

    private static MembersResponse members(Remote remote) {
        return remote.read(ClusterGrpc.getMembersMethod(), MembersRequest.getDefaultInstance());
    }

    private static Changed add(String id, String address, Remote remote) {
        return administer(
                remote,
                ClusterGrpc.getAddMethod(),
                AddMemberRequest.newBuilder().setId(id).setAddress(address).build());
    }

    private static Changed addLearner(String id, String address, Remote remote) {
        return administer(
                remote,
                ClusterGrpc.getAddLearnerMethod(),
                AddLearnerRequest.newBuilder().setId(id).setAddress(address).build());
    }

    private static Changed remove(String id, Remote remote) {
        return administer(
                remote,
                ClusterGrpc.getRemoveMethod(),
                RemoveMemberRequest.newBuilder().setId(id).build());
    }
}
