package concord.etcd;

import com.google.protobuf.Message;
import concord.core.Amend;
import concord.core.Comparison;
import concord.core.Condition;
import concord.core.Delete;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Operation;
import concord.core.Txn;
import concord.core.Value;
import concord.core.request.KeyRequest;
import concord.core.request.LeaseRequest;
import concord.etcd.pb.CampaignRequest;
import concord.etcd.pb.CampaignResponse;
import concord.etcd.pb.LeaderKey;
import concord.etcd.pb.LeaderRequest;
import concord.etcd.pb.LeaderResponse;
import concord.etcd.pb.LockResponse;
import concord.etcd.pb.ProclaimRequest;
import concord.etcd.pb.UnlockRequest;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Elections, and locks, which are elections without a value.
record ElectionService(Node node) {

    /// The lifetime of a candidate that names no lease.
    private static final Duration DEFAULT_TTL = Duration.ofSeconds(60);

    void addTo(RpcTable table) {
        table.service("v3lockpb.Lock", "lock/")
                .unary("Lock", "lock", CampaignRequest.getDefaultInstance(), this::lock)
                .unary("Unlock", "unlock", UnlockRequest.getDefaultInstance(), this::unlock);
        table.service("v3electionpb.Election", "election/")
                .unary("Campaign", "campaign", CampaignRequest.getDefaultInstance(), this::campaign)
                .unary("Proclaim", "proclaim", ProclaimRequest.getDefaultInstance(), this::proclaim)
                .unary("Leader", "leader", LeaderRequest.getDefaultInstance(), this::leader)
                .streamed("Observe", "observe", LeaderRequest.getDefaultInstance(), this::observe)
                .unary("Resign", "resign", ProclaimRequest.getDefaultInstance(), this::resign);
    }

    private static Entry acquire(Client client, CampaignRequest request) {
        long lease =
                request.getLease() != 0
                        ? request.getLease()
                        : client.ask(
                                        new LeaseRequest.GrantChosen(
                                                LeaseService.newId(), DEFAULT_TTL))
                                .id();
        return new Candidates(client, request.getName())
                .acquire(lease, Keys.value(request.getValue()));
    }

    private Message lock(Client client, CampaignRequest request) {
        Entry own = acquire(client, request);
        return LockResponse.newBuilder()
                .setHeader(node.header())
                .setKey(Keys.bytes(own.key()))
                .build();
    }

    private Message unlock(Client client, UnlockRequest request) {
        client.ask(new KeyRequest.Write<>(Delete.of(Keys.key(request.getKey()))));
        return node.acknowledged();
    }

    private Message campaign(Client client, CampaignRequest request) {
        Entry own = acquire(client, request);
        var leader =
                LeaderKey.newBuilder()
                        .setName(request.getName())
                        .setKey(Keys.bytes(own.key()))
                        .setRev(own.createRevision())
                        .setLease(own.lease().orElse(0));
        return CampaignResponse.newBuilder().setHeader(node.header()).setLeader(leader).build();
    }

    private Message proclaim(Client client, ProclaimRequest request) {
        Optional<Value> value = Optional.of(Keys.value(request.getValue()));
        if (!asLeader(client, request, key -> new Amend(key, value, Optional.empty(), false))) {
            throw EtcdError.other(Code.UNKNOWN, "election: not leader");
        }
        return node.acknowledged();
    }

    private Message resign(Client client, ProclaimRequest request) {
        asLeader(client, request, Delete::of);
        return node.acknowledged();
    }

    /// Writes the leader's key, and returns whether it was still the one from the campaign.
    private static boolean asLeader(
            Client client, ProclaimRequest request, Function<Key, Operation> write) {
        if (!request.hasLeader()) {
            throw EtcdError.other(Code.UNKNOWN, "\"leader\" field must be provided");
        }
        Key key = Keys.key(request.getLeader().getKey());
        Condition isSame =
                new Condition.Numbered(
                        Condition.Target.CREATE_REVISION,
                        Comparison.EQUAL,
                        request.getLeader().getRev());
        Txn txn = Txn.when(key, Condition.PRESENT).and(key, isSame).then(write.apply(key));
        return client.ask(new KeyRequest.Execute(txn)).succeeded();
    }

    private Message leader(Client client, LeaderRequest request) {
        var candidates = new Candidates(client, request.getName());
        return candidates
                .nextLeader()
                .map(it -> response(it, candidates.revision()))
                .orElseThrow(() -> EtcdError.other(Code.UNKNOWN, "election: no leader"));
    }

    private void observe(Client client, LeaderRequest request, Consumer<Message> answers) {
        try (var candidates = new Candidates(client, request.getName())) {
            for (Optional<Entry> before = Optional.empty(); ; client.check()) {
                Optional<Entry> leader = candidates.nextLeader();
                if (leader.isPresent() && !leader.equals(before)) {
                    answers.accept(response(leader.get(), candidates.revision()));
                }
                before = leader;
            }
        }
    }

    private Message response(Entry leader, long revision) {
        return LeaderResponse.newBuilder()
                .setHeader(node.header(revision))
                .setKv(Keys.message(leader))
                .build();
    }
}
