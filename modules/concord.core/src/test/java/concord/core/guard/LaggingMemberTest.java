package concord.core.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.BackupDownload;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Index;
import concord.core.Key;
import concord.core.Put;
import concord.core.Range;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.auth.Access;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.IssuedToken;
import concord.core.auth.Permission;
import concord.core.facade.AccessFacade;
import concord.core.request.Attribute;
import concord.core.request.ProtocolRequest;
import concord.core.spi.Arrival;
import concord.core.spi.Subject;
import concord.core.spi.TraceContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Rights change at the leader, and the next request goes to a member that has not heard of it.
@Timeout(60)
@SuppressWarnings("CheckReturnValue") // only a refusal matters
class LaggingMemberTest {

    private static final Value ONE = Value.of(1);
    private static final Arrival ARRIVAL =
            Arrival.from(Arrival.Entrance.HTTP, new InetSocketAddress(0), TraceContext.NONE);

    private static final Map<String, Consumer<Access>> REQUESTS =
            Map.ofEntries(
                    Map.entry("get", it -> it.store().get("a")),
                    Map.entry("async get", it -> it.store().async().get("a").join()),
                    Map.entry("get all", it -> it.store().getAll(List.of(Key.of("a")))),
                    Map.entry("list", it -> it.store().list(Range.all())),
                    Map.entry("stream", it -> it.store().stream(Range.all()).close()),
                    Map.entry("count", it -> it.store().count(Range.all())),
                    Map.entry("watch", it -> it.store().watch(Watch.all()).close()),
                    Map.entry("leases", it -> it.store().leases().list()),
                    Map.entry("tokens", it -> it.tokens().list()),
                    Map.entry("backups", it -> it.backups().list()),
                    Map.entry("download", it -> it.backups().download().close()),
                    Map.entry("audit", it -> it.audit().rotate()),
                    Map.entry("remove member", it -> it.cluster().remove("a")),
                    Map.entry("put", it -> it.store().put("a", ONE)),
                    Map.entry("async put", it -> it.store().async().put("a", ONE).join()),
                    Map.entry("txn", it -> it.store().txn(Txn.of(Put.of("a", ONE)).once("x"))),
                    Map.entry("bulk", it -> it.store().bulk(List.of(Put.of("a", ONE)))),
                    Map.entry("compact", it -> it.store().compact(1)),
                    Map.entry("index", it -> it.store().indexes().create(Index.of("i", "/i"))),
                    Map.entry("grant", it -> it.store().leases().grant(Duration.ofHours(1))),
                    Map.entry("new token", it -> it.tokens().create("x", List.of("admin"))));

    private final LaggingCluster cluster = new LaggingCluster();
    private final Access leader = cluster.leader.access();

    @AfterEach
    void close() {
        cluster.close();
    }

    private void grant(Grant... grants) {
        leader.roles().put(new AccessRole("own", List.of(grants)));
    }

    private Store storeWith(Grant... grants) {
        grant(grants);
        return cluster.follower.as(leader.tokens().create("app", List.of("own")).secret()).store();
    }

    private void requireLogin(boolean required) {
        AccessFacade facade = (AccessFacade) leader;
        Attribute next =
                facade.handler()
                        .handle(new ProtocolRequest.GetAttribute("users"), facade.context())
                        .next(new byte[0], required);
        facade.handler()
                .handle(
                        new ProtocolRequest.SetAttribute("users", next, null, Subject.NONE),
                        facade.context());
    }

    private void assertRefused(String name, Consumer<Access> request, Access caller) {
        long revision = leader.store().list(Range.all()).revision();
        Throwable thrown = assertThrows(Throwable.class, () -> request.accept(caller), name);
        assertInstanceOf(
                ConcordException.Unauthorized.class,
                thrown instanceof CompletionException ? thrown.getCause() : thrown,
                name);
        assertEquals(revision, leader.store().list(Range.all()).revision(), name);
    }

    @Test
    void aRevokedTokenCanDoNothing() {
        REQUESTS.forEach((name, request) -> {
            IssuedToken issued = leader.tokens().create("admin", List.of("admin"));
            Access caller = cluster.follower.as(issued.secret());
            leader.tokens().revoke(issued.token().id());
            assertRefused(name, request, caller);
        });
    }

    @Test
    void anAnonymousCallerCanDoNothingOnceALoginIsRequired() {
        REQUESTS.forEach((name, request) -> {
            requireLogin(false);
            cluster.follower.access().store().get("catch up");
            Access caller = cluster.follower.admit(Optional.empty(), ARRIVAL);
            requireLogin(true);
            assertRefused(name, request, caller);
        });
    }

    @Test
    void anAnonymousWatchEndsOnceALoginIsRequired() {
        Watcher watcher =
                cluster.leader.admit(Optional.empty(), ARRIVAL).store().watch(Watch.all());
        requireLogin(true);
        leader.store().put("secret", ONE);
        assertThrows(ConcordException.Unauthorized.class, watcher::next);
    }

    @Test
    void aValidTokenIsUsedOnceALoginIsRequired() {
        String secret = leader.tokens().create("app", List.of("editor")).secret();
        Access caller = cluster.follower.admit(Optional.of(secret), ARRIVAL);
        requireLogin(true);
        caller.store().put("a", ONE);
        assertThrows(ConcordException.Forbidden.class, () -> caller.tokens().list());
    }

    @Test
    void aRightThatARoleHasLostIsGone() {
        Store store = storeWith(Grant.onPrefix("a", Permission.WRITE));
        grant(Grant.onPrefix("b", Permission.WRITE));
        assertThrows(ConcordException.Forbidden.class, () -> store.put("a", ONE));
        assertTrue(leader.store().get("a").isEmpty());
    }

    @Test
    void aRightThatARoleHasKeptOrGainedIsThere() {
        Store store = storeWith(Grant.onPrefix("a", Permission.WRITE));
        grant(Grant.onPrefix("a", Permission.WRITE), Grant.onPrefix("b", Permission.WRITE));
        store.put("a", ONE);
        grant(Grant.onPrefix("a", Permission.READ));
        assertEquals(1, store.get("a").orElseThrow().version());
    }

    @Test
    void aWritePaysNoBarrier() {
        Store store = storeWith(Grant.onPrefix("a", Permission.WRITE));
        Store anonymous = cluster.follower.admit(Optional.empty(), ARRIVAL).store();
        leader.tokens().create("another", List.of("viewer"));
        cluster.barriers = 0;
        store.async().put("a", ONE).join();
        anonymous.put("a", ONE);
        assertEquals(0, cluster.barriers);
    }

    @Test
    void anUploadRestoresNothingIfItOutlastsItsToken() throws IOException {
        byte[] file;
        try (Concord other = Concord.inMemory();
                BackupDownload backup = other.backups().download()) {
            file = backup.stream().readAllBytes();
        }
        IssuedToken issued = leader.tokens().create("admin", List.of("admin"));
        InputStream revoking =
                new InputStream() {
                    @Override
                    public int read() {
                        leader.tokens().revoke(issued.token().id());
                        return -1;
                    }

                    @Override
                    public int read(byte[] bytes, int from, int length) {
                        return read();
                    }
                };
        var upload = new SequenceInputStream(new ByteArrayInputStream(file), revoking);
        Access caller = cluster.follower.as(issued.secret());
        assertThrows(ConcordException.Unauthorized.class, () -> caller.backups().restore(upload));
    }
}
