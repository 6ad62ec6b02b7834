package concord.web.grpc;

import concord.core.hold.Caller;
import concord.core.hold.Group;
import concord.core.hold.Heartbeat;
import concord.core.hold.Hold;
import concord.core.hold.Holder;
import concord.core.hold.Holds;
import concord.core.hold.Layout;
import concord.core.hold.Share;
import concord.core.hold.Share.Owned;
import concord.core.hold.WaitingRoom;
import concord.proto.v1.AcquireRequest;
import concord.proto.v1.AcquireResponse;
import concord.proto.v1.GetHolderRequest;
import concord.proto.v1.GetHolderResponse;
import concord.proto.v1.HeartbeatRequest;
import concord.proto.v1.HeartbeatResponse;
import concord.proto.v1.HoldsRequest;
import concord.proto.v1.LocksGrpc;
import concord.proto.v1.OwnedPartition;
import concord.proto.v1.ReleaseResponse;
import concord.proto.v1.RenewResponse;
import concord.web.grpc.wire.Call;
import concord.web.grpc.wire.Method;
import concord.web.http.Queues;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/// The gRPC service for locks, elections and partitions.
final class LockService {

    private final CallResolver resolver;
    private final WaitingRoom room;

    LockService(CallResolver resolver, WaitingRoom room) {
        this.resolver = resolver;
        this.room = room;
    }

    List<Method<?, ?>> methods() {
        return List.of(
                Method.single(LocksGrpc.getAcquireMethod(), this::acquire),
                Method.single(LocksGrpc.getRenewMethod(), this::renew),
                Method.single(LocksGrpc.getReleaseMethod(), this::release),
                Method.single(LocksGrpc.getGetHolderMethod(), this::holder),
                Method.single(LocksGrpc.getHeartbeatMethod(), this::heartbeat));
    }

    private AcquireResponse acquire(Call call, AcquireRequest request) {
        var caller =
                new Caller(
                        request.getId().isEmpty() ? UUID.randomUUID() : Caller.id(request.getId()),
                        request.getHolder(),
                        Duration.ofMillis(request.getTtlMillis()));
        WaitingRoom.Grant grant =
                room.acquire(
                        resolver.lasting(call),
                        queue(request.getLock(), request.getElection()),
                        caller,
                        Duration.ofMillis(request.getWaitMillis()),
                        call::checkAwaited);
        return AcquireResponse.newBuilder()
                .setHold(grant.hold().toString())
                .setToken(grant.hold().token())
                .setKey(grant.hold().key().toString())
                .setValidForMillis(grant.validFor().toMillis())
                .build();
    }

    private static String queue(String lock, String election) {
        return election.isEmpty()
                ? Queues.prefix(Layout.LOCK, lock)
                : Queues.prefix(Layout.ELECTION, election);
    }

    private RenewResponse renew(Call call, HoldsRequest request) {
        Holds found = Holds.renew(resolver.store(call), holds(request));
        return RenewResponse.newBuilder()
                .addAllHeld(Hold.texts(found.held()))
                .addAllLost(Hold.texts(found.lost()))
                .setValidForMillis(found.validFor().toMillis())
                .build();
    }

    private ReleaseResponse release(Call call, HoldsRequest request) {
        Holds found = Holds.release(resolver.store(call), holds(request));
        return ReleaseResponse.newBuilder()
                .addAllReleased(Hold.texts(found.held()))
                .addAllLost(Hold.texts(found.lost()))
                .build();
    }

    private static List<Hold> holds(HoldsRequest request) {
        return request.getHoldsList().stream().map(Hold::parse).toList();
    }

    private GetHolderResponse holder(Call call, GetHolderRequest request) {
        var response = GetHolderResponse.newBuilder();
        Holder.of(resolver.store(call), queue(request.getLock(), request.getElection()))
                .ifPresent(it ->
                        response.setHeld(true)
                                .setHolder(it.name())
                                .setToken(it.token())
                                .setWaiters(it.waiters()));
        return response.build();
    }

    private HeartbeatResponse heartbeat(Call call, HeartbeatRequest request) {
        var group = new Group(request.getGroup(), request.getCount());
        var beat =
                new Heartbeat(
                        group,
                        new Caller(
                                Caller.id(request.getId()),
                                request.getHolder(),
                                Duration.ofMillis(request.getTtlMillis())),
                        request.getReleasedList().stream()
                                .map(it -> new Owned(it.getPartition(), it.getToken()))
                                .toList(),
                        request.getLeaving());
        Share share = beat.run(resolver.lasting(call));
        return HeartbeatResponse.newBuilder()
                .addAllOwn(messages(group, share.keep()))
                .addAllGiveUp(messages(group, share.giveUp()))
                .setValidForMillis(beat.validFor().toMillis())
                .build();
    }

    private static List<OwnedPartition> messages(Group group, List<Owned> partitions) {
        return partitions.stream()
                .map(it ->
                        OwnedPartition.newBuilder()
                                .setPartition(it.partition())
                                .setToken(it.token())
                                .setKey(group.key(it.partition()).toString())
                                .build())
                .toList();
    }
}
