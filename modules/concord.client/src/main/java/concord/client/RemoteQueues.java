package concord.client;

import concord.core.request.LeaseRequest.GrantAndPut;
import concord.core.request.QueueServer.Joined;
import concord.proto.Entries;
import concord.proto.Operations;
import concord.proto.v1.JoinQueueRequest;
import concord.proto.v1.JoinQueueResponse;
import concord.proto.v1.LeaseGrpc;
import java.util.Optional;

/// Joins the queues of locks, elections and semaphores.
final class RemoteQueues {

    private RemoteQueues() {}

    static Joined join(GrantAndPut both, Remote remote) {
        var request =
                JoinQueueRequest.newBuilder()
                        .setId(both.grant().id())
                        .setTtlMillis(both.ttl().toMillis())
                        .setKey(Entries.bytes(both.put().key()))
                        .setValue(Entries.message(both.put().value()))
                        .build();
        JoinQueueResponse response =
                remote.write(LeaseGrpc.getJoinQueueMethod(), request, remote.budget());
        return response.hasQueue()
                ? new Joined(
                        response.getRevision(), Optional.of(Operations.page(response.getQueue())))
                : new Joined(response.getRevision());
    }
}
