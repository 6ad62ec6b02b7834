package concord.cli.data;

import concord.cli.command.Call;
import concord.cli.command.Command;
import concord.cli.data.etcd.Gateway;
import concord.cli.shell.UsageException;
import concord.client.Endpoint;
import concord.core.ConcordException;
import concord.core.value.SecretText;
import concord.tls.ClientTls;
import concord.tls.TlsFile;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/// The options that connect a command to etcd.
///
/// @param call the command
/// @param urlOption its option for etcd's URLs
record EtcdOptions(Call call, String urlOption) {

    private static final String USER = "--etcd-user";
    private static final String CA = "--etcd-ca";
    private static final String CERT = "--etcd-cert";
    private static final String KEY = "--etcd-key";
    private static final String PASSWORD = "ETCDCTL_PASSWORD";
    private static final String PASSWORD_FILE = "--etcd-password-file";

    static Command on(Command command) {
        return command.option(USER, "NAME", "User of etcd, with the password in " + PASSWORD + ".")
                .option(PASSWORD_FILE, "FILE", "File with that password.")
                .option(CA, "FILE", "CA certificates (PEM) to verify etcd with.")
                .option(CERT, "FILE", "Client certificate (PEM) for etcd.")
                .option(KEY, "FILE", "Private key (PEM) of that certificate.");
    }

    /// Refuses these options and some more in a call without etcd's URLs.
    void requireUnused(String... more) {
        for (String option :
                Stream.concat(Stream.of(more), Stream.of(USER, PASSWORD_FILE, CA, CERT, KEY))
                        .toList()) {
            if (call.flag(option)) {
                throw new UsageException(option + " needs " + urlOption);
            }
        }
    }

    Gateway connect() {
        List<Endpoint> urls =
                Stream.of(call.option(urlOption).orElseThrow().split(",", -1))
                        .map(this::url)
                        .toList();
        return new Gateway(urls, tls(), login(), call.shell().terminal()::complain);
    }

    private Endpoint url(String text) {
        String scheme = call.flag(CA) || call.flag(CERT) ? "https://" : "http://";
        String url = (text.contains("://") ? "" : scheme) + text.strip();
        try {
            return Endpoint.of(url, url.startsWith("https") ? 443 : 80);
        } catch (ConcordException.InvalidRequest e) {
            // Without the text, which may hold a password.
            throw new UsageException(
                    urlOption
                            + " takes URLs such as http://127.0.0.1:2379, without a user or a path"
                            + (url.matches("https.*_.*")
                                    ? "; with https, the host must not have '_'"
                                    : ""));
        }
    }

    private SSLContext tls() {
        if (call.flag(CERT) != call.flag(KEY)) {
            throw new UsageException(CERT + " and " + KEY + " must be used together");
        }
        return ClientTls.context(
                file(CA),
                file(CERT).map(cert -> new ClientTls.Own(cert, file(KEY).orElseThrow())),
                System.getLogger("concord"));
    }

    private Optional<TlsFile> file(String option) {
        return call.file(option).map(path -> new TlsFile(option, path));
    }

    /// Also accepts etcdctl's `NAME:PASSWORD`.
    private Optional<Gateway.Login> login() {
        return call.option(USER)
                .map(user -> {
                    String[] parts = user.split(":", 2);
                    String password =
                            parts.length == 2
                                    ? parts[1]
                                    : call.file(PASSWORD_FILE)
                                            .map(file -> SecretText.read(PASSWORD_FILE, file))
                                            .orElse(call.shell().environment().get(PASSWORD));
                    if (password == null) {
                        throw new UsageException(
                                USER
                                        + " needs a password; set "
                                        + PASSWORD
                                        + " or "
                                        + PASSWORD_FILE);
                    }
                    return new Gateway.Login(parts[0], password);
                });
    }
}
