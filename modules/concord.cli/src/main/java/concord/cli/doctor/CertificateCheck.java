package concord.cli.doctor;

import concord.core.ConcordException;
import concord.tls.TlsFile;
import concord.tls.TlsFiles;
import concord.tls.TlsInspection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Checks the member's certificates.
///
/// @param now the current time
/// @param files the file of a setting, if the member uses it
record CertificateCheck(Instant now, Function<String, Optional<TlsFile>> files) {

    private static final Duration SOON = Duration.ofDays(30);
    private static final String RAFT = "raft.tls";

    /// Checks the certificate of a port for clients; returns empty if it has none.
    ///
    /// @param prefix the start of its settings' names: `tls` or `etcd.tls`
    /// @param host the name that clients connect to, if known
    Optional<Finding> ofServer(String prefix, Optional<String> host) {
        Optional<TlsFile> clients = files.apply(prefix + ".client-ca");
        return together(prefix, List.of(prefix + ".cert", prefix + ".key"))
                .or(() -> of(prefix, prefix + ".", clients, false, host));
    }

    /// Checks the Raft certificate; returns empty without TLS.
    ///
    /// @param host the name that other members connect to, if known
    Optional<Finding> ofMember(Optional<String> host) {
        // A certificate that only serves need not be valid for a client.
        boolean mutual = files.apply("raft.tls.client-cert").isEmpty();
        return together(RAFT, List.of("raft.tls.cert", "raft.tls.key", "raft.tls.ca"))
                .or(() -> of(RAFT, "raft.tls.", files.apply("raft.tls.ca"), mutual, host));
    }

    /// Checks the certificate for the connections that the member opens, if it has one.
    Optional<Finding> ofMemberAsClient() {
        String check = "raft.tls.client-cert";
        return together(check, List.of(check, "raft.tls.client-key"))
                .or(() -> of(check, "raft.tls.client-", Optional.empty(), false, Optional.empty()));
    }

    /// Reports a failure if only some of the settings are set.
    private Optional<Finding> together(String check, List<String> names) {
        List<String> missing = names.stream().filter(it -> files.apply(it).isEmpty()).toList();
        if (missing.isEmpty() || missing.equals(names)) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.failed(
                        check,
                        "%s %s not set, but other %s.* settings are"
                                .formatted(
                                        String.join(" and ", missing),
                                        missing.size() == 1 ? "is" : "are",
                                        names.getFirst().replaceAll("\\.[a-z-]+$", "")),
                        "set " + String.join(", ", names) + ", or none of them"));
    }

    /// @param stem the names of the two settings, without `cert` and `key`
    private Optional<Finding> of(
            String check,
            String stem,
            Optional<TlsFile> authority,
            boolean mutual,
            Optional<String> host) {
        var all =
                new TlsFiles(
                        check,
                        files.apply(stem + "cert"),
                        files.apply(stem + "key"),
                        authority,
                        mutual);
        return all.certificate().map(_ -> of(all, host));
    }

    private Finding of(TlsFiles port, Optional<String> host) {
        String check = port.name();
        TlsInspection inspected;
        try {
            inspected = TlsInspection.of(port);
        } catch (ConcordException.OpenFailed e) {
            String[] parts = String.valueOf(e.getMessage()).split("; ", 2);
            return Finding.failed(
                    check, parts[0], parts.length > 1 ? parts[1] : "set it to a readable PEM file");
        }
        boolean endsSoon = now.plus(SOON).isAfter(inspected.until());
        String remedy =
                endsSoon && inspected.endsWithAuthority()
                        ? "change the CA in %s: add a new one, replace the certificates, then remove the old one"
                                .formatted(port.authority().orElseThrow().setting())
                        : "replace the certificate";
        remedy += "; no restart is needed";
        List<String> warnings = inspected.warnings(now);
        if (!warnings.isEmpty()) {
            return Finding.failed(check, String.join("; ", warnings), remedy);
        }
        Optional<String> uncovered = host.filter(name -> !inspected.covers(name));
        if (uncovered.isPresent()) {
            String found =
                    "the certificate is for %s, not for %s"
                            .formatted(String.join(", ", inspected.hosts()), uncovered.get());
            String advice = "issue a certificate that includes " + uncovered.get();
            return check.equals(RAFT)
                    ? Finding.failed(check, found, advice)
                    : Finding.warning(check, found, advice);
        }
        String until = inspected.nameOfFirst() + " until " + inspected.until();
        String hosts = String.join(", ", inspected.hosts());
        return endsSoon
                ? Finding.warning(
                        check, until + ", in less than " + SOON.toDays() + " days", remedy)
                : Finding.ok(check, hosts.isEmpty() ? until : until + ", for " + hosts);
    }
}
