package concord.client;

import concord.checks.Served;
import concord.core.Concord;
import java.io.IOException;
import java.time.InstantSource;

/// A client that reaches one server through two proxies.
record TwoProxies(Concord concord, Served server, Proxy one, Proxy other, Client client)
        implements AutoCloseable {

    /// Serves a store through two proxies, and takes ownership of it.
    static TwoProxies to(Concord concord) throws IOException {
        return to(concord, Served.over(concord));
    }

    /// Proxies a server, and takes ownership of it and its store.
    static TwoProxies to(Concord concord, Served server) throws IOException {
        return to(concord, server, InstantSource.system());
    }

    /// @param wall the client's clock
    static TwoProxies to(Concord concord, Served server, InstantSource wall) throws IOException {
        Proxy one = new Proxy(server.address());
        Proxy other = new Proxy(server.address());
        Client client = Clients.patient(one.address() + "," + other.address()).wall(wall).connect();
        return new TwoProxies(concord, server, one, other, client);
    }

    /// Cuts the connections of both proxies.
    void cut() {
        one.cut();
        other.cut();
    }

    @Override
    public void close() throws IOException {
        client.close();
        one.close();
        other.close();
        server.close();
        concord.close();
    }
}
