package concord.spring.tomcat;

import concord.client.Client;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.recipe.Counter;
import concord.core.recipe.Lock;
import jakarta.servlet.GenericServlet;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// An application that opens a client or members, uses them on Tomcat's threads, and closes them.
public final class StoreServlet extends GenericServlet {

    private static final long serialVersionUID = 1L;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /// An object that is stored as JSON.
    public record Order(String item) {}

    private final transient List<Runnable> closers = new ArrayList<>();

    @Override
    public void service(ServletRequest request, ServletResponse response) throws IOException {
        Store store = open(getInitParameter("kind"), getInitParameter("where")).timeout(PATIENCE);
        try (Watcher watcher = store.watch(Watch.all());
                var _ = new Lock(store, "lock", PATIENCE).acquire(PATIENCE).orElseThrow()) {
            store.async().put("order", Value.of(new Order("tea"))).join();
            store.async().get("order").join();
            new Counter(store, "visits").add(1);
            var _ = watcher.poll(PATIENCE).orElseThrow();
        }
        response.getWriter().print("done");
    }

    /// @param where a server's address, or the value of `cluster.members`
    private Store open(String kind, String where) {
        if (kind.equals("client")) {
            Client client = Client.builder(where).timeout(Duration.ofMinutes(1)).connect();
            closers.add(client::close);
            return client.store();
        }
        if (kind.equals("standalone")) {
            Concord member = Concord.open(Path.of("data"));
            closers.add(member::close);
            return member.store();
        }
        var members = Stream.of(where.split(",")).map(it -> startMember(it, where)).toList();
        members.forEach(it -> closers.add(it.join()::close));
        return members.getFirst().join().store();
    }

    private static CompletableFuture<Concord> startMember(String member, String members) {
        String id = member.substring(0, member.indexOf('@'));
        String port = member.substring(member.indexOf(':') + 1);
        var settings =
                Map.of(
                        "node.id",
                        id,
                        "data.dir",
                        id,
                        "raft.port",
                        port,
                        "cluster.members",
                        members);
        return CompletableFuture.supplyAsync(
                () -> Concord.open(Settings.parse(settings)), Thread::startVirtualThread);
    }

    @Override
    public void destroy() {
        closers.forEach(Runnable::run);
    }
}
