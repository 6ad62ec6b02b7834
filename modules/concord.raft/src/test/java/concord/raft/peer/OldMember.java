package concord.raft.peer;

import concord.core.spi.Surroundings;
import concord.raft.cluster.Endpoint;
import concord.raft.message.Capabilities;
import concord.raft.wire.PeerCall;
import concord.raft.wire.Request;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// The Raft port of a member whose handshake reports a format below that of the oldest peer.
public final class OldMember implements PeerService, AutoCloseable {

    public static final String ADVICE = "Upgrade all members through each release in turn";

    private final Endpoint address = Mirror.freeAddress();
    private final Links links = Mirror.links(false);

    public OldMember() {
        new PeerPort(links, address.host(), address.port(), () -> this, Surroundings.Wire.OPEN)
                .open();
    }

    public Endpoint address() {
        return address;
    }

    @Override
    public CompletionStage<byte[]> answer(PeerCall question, Request request) {
        String handshake =
                "{\"node\":\"n2\",\"name\":\"test\",\"commandFormat\":%d}"
                        .formatted(Capabilities.OLDEST_PEER_FORMAT - 1);
        return CompletableFuture.completedFuture(handshake.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Receiver open(PeerCall stream, Request request, Caller caller) {
        throw new AssertionError("an old member is sent no stream");
    }

    @Override
    public void close() {
        links.close();
    }
}
