package concord.etcd;

import concord.core.ConcordException;
import concord.core.Setting;
import concord.core.Settings;
import concord.web.ListenAddress;
import concord.web.ListenerTls;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;

/// An address to serve, with or without TLS.
record Listener(ListenAddress address, Optional<ListenerTls> tls) {

    static List<Listener> forClients(Settings settings) {
        if (!settings.get(EtcdSettings.URLS).isEmpty()) {
            String all = settings.get(EtcdSettings.URLS) + settings.get(EtcdSettings.METRICS_URLS);
            if (!all.contains("https://")
                    && EtcdSettings.TLS.inEffect(settings).equals(Optional.of(EtcdSettings.TLS))) {
                throw new ConcordException.InvalidRequest(
                        "etcd.tls.* would have no effect, since etcd.urls has no https URL; change one of them");
            }
            return of(settings, EtcdSettings.URLS);
        }
        int port = settings.get(EtcdSettings.PORT).orElseThrow();
        return EtcdSettings.list(settings, EtcdSettings.HOST).stream()
                .map(host -> new ListenAddress("etcd.host", "etcd.port", host, port))
                .map(address -> new Listener(address, EtcdSettings.TLS.inEffect(settings)))
                .toList();
    }

    static List<Listener> of(Settings settings, Setting<String> urls) {
        Optional<ListenerTls> tls = EtcdSettings.TLS.inEffect(settings);
        return EtcdSettings.URL
                .matcher(settings.get(urls))
                .results()
                .map(url -> of(urls.name(), url, tls))
                .toList();
    }

    private static Listener of(String setting, MatchResult url, Optional<ListenerTls> tls) {
        boolean isSecure = url.group(1).equals("https");
        int port = Integer.parseInt(url.group(3));
        String given = setting + " has " + url.group();
        if (port > 65_535) {
            throw new ConcordException.InvalidRequest(given + "; choose a port up to 65535");
        }
        if (isSecure && tls.isEmpty()) {
            throw new ConcordException.InvalidRequest(
                    given + ", but there is no certificate; set etcd.tls.cert and etcd.tls.key");
        }
        return new Listener(
                new ListenAddress(setting, setting, url.group(2), port),
                isSecure ? tls : Optional.empty());
    }
}
