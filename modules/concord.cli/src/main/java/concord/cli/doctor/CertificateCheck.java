package concord.cli.doctor;

import concord.core.ConcordException;
import concord.tls.TlsFile;
import concord.tls.TlsFiles;
import concord.tls.TlsInspection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Checks the member's certificates.
///
/// @param now the current time
record CertificateCheck(Instant now) {

    private static final Duration SOON = Duration.ofDays(30);

    /// Checks the HTTP server's certificate; returns empty without TLS.
    ///
    /// @param host the name that clients connect to, if known
    Optional<Finding> ofServer(
            Optional<TlsFile> certificate,
            Optional<TlsFile> key,
            Optional<TlsFile> clients,
            Optional<String> host) {
        return together(List.of("tls.cert", "tls.key"), List.of(certificate, key))
                .or(() ->
                        certificate.map(it ->
                                of(
                                        new TlsFiles("tls", it, key.orElseThrow(), clients, false),
                                        host)));
    }

    /// Checks the Raft certificate; returns empty without TLS.
    ///
    /// @param host the name that other members connect to, if known
    Optional<Finding> ofMember(
            Optional<TlsFile> certificate,
            Optional<TlsFile> key,
            Optional<TlsFile> authority,
            Optional<String> host) {
        return together(
                        List.of("raft.tls.cert", "raft.tls.key", "raft.tls.ca"),
                        List.of(certificate, key, authority))
                .or(() ->
                        certificate.map(it ->
                                of(
                                        new TlsFiles(
                                                "raft.tls", it, key.orElseThrow(), authority, true),
                                        host)));
    }

    /// Reports a failure if only some of the settings are set.
    private static Optional<Finding> together(List<String> names, List<Optional<TlsFile>> files) {
        long set = files.stream().filter(Optional::isPresent).count();
        if (set == 0 || set == files.size()) {
            return Optional.empty();
        }
        List<String> missing =
                IntStream.range(0, names.size())
                        .filter(i -> files.get(i).isEmpty())
                        .mapToObj(names::get)
                        .toList();
        String side = names.getFirst().replaceAll("\\.[a-z]+$", "");
        return Optional.of(
                Finding.failed(
                        side,
                        "%s %s not set, but other %s.* settings are"
                                .formatted(
                                        String.join(" and ", missing),
                                        missing.size() == 1 ? "is" : "are",
                                        side),
                        "set " + String.join(", ", names) + ", or none of them"));
    }

    private Finding of(TlsFiles files, Optional<String> host) {
        String check = files.name();
        TlsInspection inspected;
        try {
            inspected = TlsInspection.of(files);
        } catch (ConcordException.OpenFailed e) {
            String[] parts = String.valueOf(e.getMessage()).split("; ", 2);
            return Finding.failed(
                    check, parts[0], parts.length > 1 ? parts[1] : "set it to a readable PEM file");
        }
        List<String> warnings = inspected.warnings(now);
        if (!warnings.isEmpty()) {
            return Finding.failed(
                    check,
                    String.join("; ", warnings),
                    "replace the certificate; no restart is needed");
        }
        Optional<String> uncovered = host.filter(name -> !inspected.covers(name));
        if (uncovered.isPresent()) {
            String found =
                    "the certificate is for %s, not for %s"
                            .formatted(String.join(", ", inspected.hosts()), uncovered.get());
            String advice = "issue a certificate that includes " + uncovered.get();
            return files.mutual()
                    ? Finding.failed(check, found, advice)
                    : Finding.warning(check, found, advice);
        }
        String until = inspected.nameOfFirst() + " until " + inspected.until();
        return now.plus(SOON).isAfter(inspected.until())
                ? Finding.warning(
                        check,
                        until + ", in less than " + SOON.toDays() + " days",
                        "renew it; the files are reloaded without a restart")
                : Finding.ok(check, until + ", for " + String.join(", ", inspected.hosts()));
    }
}
