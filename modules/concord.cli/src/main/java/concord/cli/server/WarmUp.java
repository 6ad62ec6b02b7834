package concord.cli.server;

import concord.cli.log.Log;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.spi.EndpointProvider;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs the code of puts and gets in the background of a member that has just started, so that the
/// JVM compiles it before the first clients need it (ADR 26).
///
/// The cluster only gets entries that change nothing. The calls go to a second store in memory, on
/// loopback ports of its own, so they need no token and stay out of the metrics and the audit
/// trail.
final class WarmUp {

    /// The system property with which the launcher asks for it.
    static final String PROPERTY = "concord.warm-up";

    private static final int ROUNDS = 300;
    private static final int CALLS = 400;

    /// More revisions than the members take for themselves when they start.
    private static final int CALLERS_REVISIONS = 10;

    private static final Map<String, String> SCRATCH =
            Map.of(
                    "http.port", "0",
                    "etcd.port", "0",
                    "metrics.port", "http",
                    "console.enabled", "false",
                    "limits.store-max-bytes", "4MiB");

    private static final byte[] VALUE = new byte[200];

    private WarmUp() {}

    /// Starts it, if the launcher has asked for it.
    static void start(Concord member, List<EndpointProvider> endpoints) {
        if (Boolean.getBoolean(PROPERTY)) {
            Thread.ofPlatform()
                    .daemon()
                    .name("concord-warm-up")
                    .start(() -> Log.withoutInfo(() -> run(member, endpoints)));
        }
    }

    private static void run(Concord member, List<EndpointProvider> endpoints) {
        try {
            callScratch(member.settings(), endpoints, CALLS);
            commitUntilCalled(member, ROUNDS); // last, because it needs a leader
        } catch (IOException | ConcordException e) {
            System.getLogger("concord")
                    .log(System.Logger.Level.DEBUG, "the warm-up has ended early", e);
        }
    }

    /// Real writes warm the same code, and must not compete with these rounds.
    ///
    /// @return the number of rounds that were made
    static int commitUntilCalled(Concord member, int rounds) {
        long end = member.status().revision() + CALLERS_REVISIONS;
        int round = 0;
        for (; round < rounds && member.status().revision() < end; round++) {
            member.warmUp(1);
        }
        return round;
    }

    /// Calls a scratch copy of each server that these settings turn on.
    ///
    /// @return the revision that the scratch store has reached
    static long callScratch(Settings real, List<EndpointProvider> endpoints, int calls)
            throws IOException {
        Map<String, String> linked = new HashMap<>(SCRATCH);
        linked.keySet().retainAll(Settings.known().stream().map(Setting::name).toList());
        Settings settings = Settings.parse(linked);
        try (Concord scratch = Concord.inMemory(settings)) {
            for (EndpointProvider provider : endpoints) {
                if (provider.isEnabled(real)) {
                    try (EndpointProvider.Endpoint server = provider.start(settings, scratch);
                            PlainGrpc client = new PlainGrpc(URI.create(server.address()))) {
                        call(client, isEtcd(provider), calls);
                    }
                }
            }
            return scratch.status().revision();
        }
    }

    private static boolean isEtcd(EndpointProvider provider) {
        return provider.settings().stream().anyMatch(it -> it.name().equals("etcd.port"));
    }

    /// In both protocols, the key is field 1 of a request, and the value field 2.
    private static void call(PlainGrpc client, boolean isEtcd, int calls) throws IOException {
        byte[] value = field(2, isEtcd ? VALUE : field(2, VALUE));
        for (int call = 0; call < calls; call++) {
            // Keys are first created and then overwritten.
            byte[] get = field(1, ("warm/" + call / 2).getBytes(StandardCharsets.US_ASCII));
            byte[] put = ByteBuffer.allocate(get.length + value.length).put(get).put(value).array();
            client.call(isEtcd ? "/etcdserverpb.KV/Put" : "/concord.v1.Kv/Put", put);
            client.call(isEtcd ? "/etcdserverpb.KV/Range" : "/concord.v1.Kv/Get", get);
        }
    }

    /// Encodes a protobuf field of fewer than 16 KiB. Its length always takes two bytes.
    private static byte[] field(int number, byte[] content) {
        return ByteBuffer.allocate(3 + content.length)
                .put((byte) (number << 3 | 2))
                .put((byte) (content.length | 0x80))
                .put((byte) (content.length >> 7))
                .put(content)
                .array();
    }
}
