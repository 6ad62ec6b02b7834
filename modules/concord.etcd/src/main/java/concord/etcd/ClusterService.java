package concord.etcd;

import com.google.protobuf.Message;
import concord.core.Cluster;
import concord.core.ClusterSettings;
import concord.core.Consistency;
import concord.core.Member;
import concord.core.Role;
import concord.core.Settings;
import concord.etcd.pb.Empty;
import concord.etcd.pb.MemberAddRequest;
import concord.etcd.pb.MemberId;
import concord.etcd.pb.MemberInfo;
import concord.etcd.pb.MemberListResponse;
import concord.etcd.pb.MoveLeaderRequest;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Membership.
final class ClusterService {

    private final Node node;
    private final Announcer announcer;
    private final Settings settings;

    /// Clients ask for the list to find another member, so it is also served without a leader.
    private volatile List<Member> lastKnown = List.of();

    ClusterService(Node node, Announcer announcer) {
        this.node = node;
        this.announcer = announcer;
        this.settings = node.concord().settings();
    }

    void addTo(RpcTable table) {
        table.service("etcdserverpb.Cluster", "cluster/member/")
                .unary(
                        "MemberList",
                        "list",
                        Empty.getDefaultInstance(),
                        (client, ignored) -> list(client))
                .unary("MemberAdd", "add", MemberAddRequest.getDefaultInstance(), this::add)
                .unary("MemberRemove", "remove", MemberId.getDefaultInstance(), this::remove)
                .unary("MemberUpdate", "update", MemberId.getDefaultInstance(), this::update)
                .unary("MemberPromote", "promote", MemberId.getDefaultInstance(), this::promote);
        table.service("etcdserverpb.Maintenance", "maintenance/")
                .unary(
                        "MoveLeader",
                        "transfer-leadership",
                        MoveLeaderRequest.getDefaultInstance(),
                        this::moveLeader);
    }

    private Message list(Client client) {
        client.requireUser();
        List<Member> members = lastKnown;
        if (members.isEmpty() || node.hasLeader()) {
            node.revision(Consistency.LEADER); // waits for the newest announcements
            client.requireUser();
            members = node.concord().cluster().members();
        }
        return response(members);
    }

    private Message response(List<Member> members) {
        lastKnown = members;
        var response = MemberListResponse.newBuilder().setHeader(node.header(0));
        for (Member member : members) {
            long id = node.idOf(member.id());
            response.addMembers(
                    MemberInfo.newBuilder()
                            .setID(id)
                            .setName(member.id())
                            .setIsLearner(member.role() == Role.LEARNER)
                            .addAllPeerURLs(peerUrls(member))
                            .addAllClientURLs(announcer.urlsOf(id)));
        }
        return response.build();
    }

    /// A standalone member shows the address that it would have in a cluster.
    private List<String> peerUrls(Member member) {
        boolean hasSecretTls =
                settings.get(ClusterSettings.AUTOPILOT)
                        && !settings.get(ClusterSettings.SECRET).isEmpty();
        boolean hasCertificate = !settings.get(ClusterSettings.TLS_CERT).toString().isEmpty();
        String scheme = hasSecretTls || hasCertificate ? "https://" : "http://";
        return Stream.of(
                        member.address(),
                        settings.get(ClusterSettings.ADVERTISE),
                        settings.get(ClusterSettings.HOST)
                                + ":"
                                + settings.get(ClusterSettings.PORT))
                .filter(it -> !it.isEmpty())
                .limit(1)
                .map(it -> scheme + it)
                .toList();
    }

    private Member find(Client client, long id, EtcdError missing) {
        return find(client.access().cluster().members(), id, missing);
    }

    private Member find(List<Member> members, long id, EtcdError missing) {
        return members.stream()
                .filter(it -> node.idOf(it.id()) == id)
                .findFirst()
                .orElseThrow(missing::exception);
    }

    private Message add(Client client, MemberAddRequest request) {
        EtcdError.PEER_URL_EXISTS.throwIf(
                client.access().cluster().members().stream()
                        .anyMatch(it ->
                                !Collections.disjoint(peerUrls(it), request.getPeerURLsList())));
        throw EtcdError.unsupported(
                "adding a member before it runs", "start it, then run 'concord cluster add'");
    }

    private Message remove(Client client, MemberId request) {
        Cluster cluster = client.access().cluster();
        List<Member> before = cluster.members(); // a member that removes itself cannot ask later
        String name = find(before, request.getID(), EtcdError.MEMBER_NOT_FOUND).id();
        cluster.remove(name);
        return response(before.stream().filter(it -> !it.id().equals(name)).toList());
    }

    private Message update(Client client, MemberId request) {
        find(client, request.getID(), EtcdError.MEMBER_NOT_FOUND);
        throw EtcdError.unsupported("changing peer URLs", "run 'concord cluster replace'");
    }

    private Message promote(Client client, MemberId request) {
        Member member = find(client, request.getID(), EtcdError.MEMBER_NOT_FOUND);
        EtcdError.NOT_LEARNER.throwIf(member.role() != Role.LEARNER);
        throw EtcdError.unsupported("promoting a learner", "raise cluster.voters");
    }

    private Message moveLeader(Client client, MoveLeaderRequest request) {
        EtcdError.NOT_LEADER.throwIf(client.access().status().role() != Role.LEADER);
        if (request.getTargetID() != node.id()) {
            Member target = find(client, request.getTargetID(), EtcdError.BAD_TRANSFEREE);
            EtcdError.BAD_TRANSFEREE.throwIf(target.role() == Role.LEARNER);
            client.access().cluster().transfer(target.id());
        }
        return node.acknowledged();
    }
}
