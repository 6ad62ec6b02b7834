package concord.image;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Trains the AOT caches of an image. The JVM records the classes and methods used by a typical
/// server workload, and then by a client command.
///
/// ```
/// java -m concord.image/concord.image.Training IMAGE
/// ```
public final class Training {

    private static final int ROUNDS = 200;
    private static final Map<String, String> QUICK_START =
            Map.of("CONCORD_JAVA_OPTS", "-XX:TieredStopAtLevel=1");

    private Training() {}

    /// Writes `lib/concord.aot` and `lib/commands.aot` of the image.
    public static void main(String[] arguments) throws IOException {
        Path image = Path.of(arguments[0]);
        Path members = image.resolve("lib/concord.aot").toAbsolutePath();
        try (Scratch scratch = Scratch.make()) {
            run(image, members, scratch.path());
        }
        check(members);
        Path commands = image.resolve("lib/commands.aot").toAbsolutePath();
        try (Scratch scratch = Scratch.make()) {
            ask(image, commands, scratch.path());
        }
        check(commands);
    }

    private static void check(Path cache) {
        if (!Files.exists(cache)) {
            throw new IllegalStateException("the JVM wrote no " + cache);
        }
    }

    private static void ask(Path image, Path cache, Path directory) {
        Path concord = image.resolve("bin/concord");
        List<String> start = List.of("start", "--http-port", "0");
        try (Server server = Server.run(concord, directory, QUICK_START, start)) {
            try (HttpApi api = new HttpApi(server.address())) {
                expect(200, api.put("training", "\"ü\""));
            }
            Map<String, String> environment =
                    Map.of(
                            "CONCORD_ENDPOINT",
                            server.address().toString(),
                            "CONCORD_JAVA_OPTS",
                            "-XX:AOTCacheOutput=" + cache);
            try (Server command =
                    Server.run(concord, directory, environment, List.of("list", "-o", "json"))) {
                Server.End end = command.end();
                if (end.code() != 0 || !end.out().contains("ü")) {
                    throw new IllegalStateException("training ended with " + end);
                }
            }
        }
    }

    /// Trains a member of a cluster, because a standalone one loads almost nothing of Ratis.
    private static void run(Path image, Path cache, Path directory) throws IOException {
        Path concord = image.resolve("bin/concord");
        List<Integer> ports = freePorts();
        Map<String, String> environment = new HashMap<>();
        environment.put("CONCORD_JAVA_OPTS", "-XX:AOTCacheOutput=" + cache);
        if (Files.readString(image.resolve("release")).contains("concord.etcd")) {
            environment.put("CONCORD_ETCD_PORT", "0");
        }
        try (Server peer = Server.run(concord, directory, QUICK_START, member(1, ports, "10s"));
                Server server =
                        Server.run(concord, directory, environment, member(0, ports, "2s"))) {
            peer.banner();
            exercise(server);
            server.addresses().stream().skip(1).forEach(Training::exerciseEtcd);
            List<String> put =
                    List.of("put", "grpc", "1", "--endpoint", server.address().toString());
            try (Server command = Server.run(concord, directory, QUICK_START, put)) {
                command.end();
            }
            peer.kill();
            Server.End end = server.terminate().end();
            if (end.code() != 0) {
                throw new IllegalStateException("training ended with " + end);
            }
        }
    }

    private static List<Integer> freePorts() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var one = new ServerSocket(0, 1, loopback);
                var two = new ServerSocket(0, 1, loopback)) {
            return List.of(one.getLocalPort(), two.getLocalPort());
        }
    }

    /// The timeouts are generous, because a busy build machine must not fail the training.
    private static List<String> member(int index, List<Integer> ports, String electionTimeout) {
        return List.of(
                "start",
                "--http-port=0",
                "--node-id=n" + index,
                "--data-dir=data" + index,
                "--raft-port=" + ports.get(index),
                "--raft-election-timeout=" + electionTimeout,
                "--limits-operation-timeout=25s",
                "--cluster-members=n0@127.0.0.1:%d,n1@127.0.0.1:%d"
                        .formatted(ports.get(0), ports.get(1)));
    }

    private static void exercise(Server server) {
        try (HttpApi api = new HttpApi(server.address())) {
            for (int i = 0; i < ROUNDS; i++) {
                String key = "training/" + i;
                api.health();
                expect(200, api.put(key, "{\"round\":" + i + ",\"text\":\"ü\"}"));
                expect(200, api.get(key));
                expect(200, api.delete(key));
                expect(404, api.get(key));
                expect(400, api.put(key, "{"));
            }
        }
    }

    private static void exerciseEtcd(URI address) {
        String key = "{\"key\":\"YQ==\"}";
        String txn = "{\"compare\":[%s],\"success\":[{\"request_put\":%s}]}".formatted(key, key);
        try (HttpApi api = new HttpApi(address)) {
            expect(200, api.etcd("kv/txn", txn));
            expect(200, api.etcd("watch", "{\"create_request\":{}} {\"cancel_request\":{}}"));
            for (String method :
                    List.of(
                            "kv/put",
                            "kv/range",
                            "kv/deleterange",
                            "lease/grant",
                            "lease/keepalive",
                            "cluster/member/list",
                            "maintenance/status")) {
                expect(200, api.etcd(method, key));
            }
        }
    }

    private static void expect(int status, HttpApi.Answer answer) {
        if (answer.status() != status) {
            throw new IllegalStateException("expected " + status + ", got " + answer);
        }
    }
}
