package concord.etcd;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.spi.EndpointProvider.Endpoint;
import concord.web.HttpEndpoint;
import concord.web.ListenAddress;
import concord.web.grpc.wire.Method;
import concord.web.http.Route;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The etcd port: all services, on one listener for each address.
final class EtcdEndpoint implements Endpoint {

    private static final Pattern ANY_HOST = Pattern.compile("//(0\\.0\\.0\\.0|\\[::]):");

    private final Announcer announcer;
    private final List<Endpoint> listeners = new ArrayList<>();

    private EtcdEndpoint(Announcer announcer) {
        this.announcer = announcer;
    }

    static EtcdEndpoint start(Settings settings, Concord concord) {
        Node node = new Node(concord);
        Announcer announcer = new Announcer(node);
        List<Rpc> rpcs = rpcs(settings, node, announcer);
        List<Route> routes =
                Stream.concat(Gateway.routes(rpcs, settings), new Probes(node, announcer).routes())
                        .toList();
        List<Method<?, ?>> methods = rpcs.stream().<Method<?, ?>>map(Rpc::method).toList();
        var endpoint = new EtcdEndpoint(announcer);
        try {
            for (String host : EtcdSettings.list(settings, EtcdSettings.HOST)) {
                var address =
                        new ListenAddress(
                                "etcd", host, settings.get(EtcdSettings.PORT).orElseThrow());
                endpoint.listeners.add(
                        HttpEndpoint.start(
                                settings, concord, address, EtcdSettings.TLS, routes, methods));
            }
            announcer.start(endpoint.clientUrls(settings));
            return endpoint;
        } catch (RuntimeException e) {
            endpoint.close();
            throw e;
        }
    }

    private static List<Rpc> rpcs(Settings settings, Node node, Announcer announcer) {
        Accounts accounts = new Accounts(node);
        Logins logins = new Logins(node, accounts, settings);
        Compaction compaction = new Compaction(node);
        RpcTable table =
                new RpcTable(node, announcer, logins, settings.get(EtcdSettings.REQUEST_MAX_BYTES));
        new KvService(node, compaction, settings.get(EtcdSettings.MAX_TXN_OPS)).addTo(table);
        new WatchService(node, settings.get(EtcdSettings.PROGRESS_INTERVAL)).addTo(table);
        new LeaseService(node).addTo(table);
        new ClusterService(node, announcer).addTo(table);
        new MaintenanceService(node, compaction).addTo(table);
        new ElectionService(node).addTo(table);
        new AuthService(node, accounts, logins).addTo(table);
        return table.rpcs();
    }

    private List<String> clientUrls(Settings settings) {
        List<String> advertised = EtcdSettings.list(settings, EtcdSettings.ADVERTISE);
        return advertised.isEmpty()
                ? listeners.stream()
                        .map(it ->
                                ANY_HOST.matcher(it.address())
                                        .replaceFirst(ignored -> "//" + hostName() + ":"))
                        .toList()
                : advertised;
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            throw new ConcordException.OpenFailed(
                    "this machine's name cannot be resolved; set etcd.advertise to the URL that"
                            + " etcd's clients should use",
                    e);
        }
    }

    @Override
    public String address() {
        return listeners.getFirst().address();
    }

    @Override
    public void close() {
        announcer.close();
        listeners.forEach(Endpoint::close);
    }
}
