package concord.cli.cert;

import com.fasterxml.jackson.core.JsonGenerator;
import concord.cli.shell.Answer;
import concord.cli.shell.ExitCode;
import concord.cli.shell.HelpOption;
import concord.cli.shell.OutputGoneException;
import concord.cli.shell.Terminal;
import concord.cli.shell.UsageException;
import concord.core.ConcordException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// `concord cert generate`: generates a CA and certificates.
public final class GenerateCommand implements Callable<Integer> {

    private static final String OUT = "--out";
    private static final String HOST = "--host";
    private static final String DAYS = "--days";
    private static final String FORCE = "--force";
    private static final String AUTHORITY = "--ca";
    private static final List<String> HERE = List.of("localhost", "127.0.0.1", "::1");
    private static final String OUT_DEFAULT = "certs";
    private static final int DAYS_DEFAULT = 365;
    private static final int DAYS_MAX = 3650;

    private final Terminal terminal;
    private final Path directory;
    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("generate");

    /// @param terminal the standard streams
    /// @param directory the working directory
    public GenerateCommand(Terminal terminal, Path directory) {
        this.terminal = terminal;
        this.directory = directory;
        describe();
    }

    /// Returns the picocli specification.
    public CommandSpec spec() {
        return spec;
    }

    private void describe() {
        spec.addOption(HelpOption.create());
        spec.addOption(
                OptionSpec.builder(OUT)
                        .type(Path.class)
                        .paramLabel("DIR")
                        .description(
                                "Output directory, created if missing. Default: "
                                        + OUT_DEFAULT
                                        + ".")
                        .build());
        spec.addOption(
                OptionSpec.builder(HOST)
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("1")
                        .paramLabel("NAME")
                        .description(
                                "Host name or IP address of the server, in addition to localhost,"
                                        + " 127.0.0.1 and ::1. Repeatable.")
                        .build());
        spec.addOption(
                OptionSpec.builder(AUTHORITY)
                        .type(Path.class)
                        .paramLabel("DIR")
                        .description(
                                "Directory with the ca.pem and ca-key.pem of an existing CA to sign"
                                        + " with. Its key is not copied. Default: create a new CA.")
                        .build());
        spec.addOption(
                OptionSpec.builder(DAYS)
                        .type(Integer.class)
                        .paramLabel("N")
                        .description("Validity in days. Default: " + DAYS_DEFAULT + ".")
                        .build());
        spec.addOption(
                OptionSpec.builder(FORCE)
                        .type(boolean.class)
                        .description("Overwrites existing files.")
                        .build());
        spec.addOption(Answer.option());
        spec.usageMessage()
                .width(100)
                .sortOptions(false)
                .description(
                        "Generates a certificate authority (CA), a server certificate and a client"
                                + " certificate, with their keys, as PEM files. The CA key is"
                                + " among them, so keep it off the members in production. Use --ca"
                                + " to issue certificates for more members from the same CA.",
                        "")
                .footer(
                        "",
                        "Examples:",
                        "  concord cert generate --host db.example.com",
                        "  concord cert generate --ca certs --out n2 --host n2.example.com",
                        "",
                        "Exit codes: 0 success, 1 failure, 2 usage error.");
    }

    @Override
    public Integer call() {
        ParseResult given = spec.commandLine().getParseResult();
        Path out = given.matchedOptionValue(OUT, Path.of(OUT_DEFAULT));
        int days = given.matchedOptionValue(DAYS, DAYS_DEFAULT);
        Optional<Path> authority = Optional.ofNullable(given.matchedOptionValue(AUTHORITY, null));
        List<String> more = given.matchedOptionValue(HOST, List.of());
        if (days < 1 || days > DAYS_MAX) {
            terminal.complain(
                    DAYS + " is " + days + "; it must be a whole number from 1 to " + DAYS_MAX);
            return ExitCode.USAGE;
        }
        try {
            Answer answer = Answer.of(terminal, given);
            List<String> hosts = Stream.concat(HERE.stream(), more.stream()).distinct().toList();
            Instant now = InstantSource.system().instant();
            CertificateSet made =
                    authority.isPresent()
                            ? CertificateSet.makeOf(
                                    directory.resolve(authority.get()),
                                    hosts,
                                    now,
                                    Duration.ofDays(days))
                            : CertificateSet.make(hosts, now, Duration.ofDays(days));
            made.write(directory.resolve(out), given.hasMatchedOption(FORCE));
            answer.tell(
                    text(out, authority.orElse(out), hosts, made),
                    json -> write(json, out, authority.orElse(out), hosts, made));
            return ExitCode.OK;
        } catch (OutputGoneException e) {
            return ExitCode.OK; // the files were written; only the pipe is closed
        } catch (UsageException e) {
            terminal.complain(String.valueOf(e.getMessage()));
            return ExitCode.USAGE;
        } catch (ConcordException.InvalidRequest e) {
            terminal.complain(HOST + " " + e.getMessage());
            return ExitCode.USAGE;
        } catch (CertificateSet.ExistsException e) {
            terminal.complain(
                    e.getMessage() + ", nothing was generated; " + whatToDo(e, out, authority));
        } catch (ConcordException.OpenFailed e) {
            terminal.complain("cannot generate certificates: " + e.getMessage());
        } catch (IOException e) {
            terminal.complain("cannot generate certificates: " + reason(e));
        }
        return ExitCode.FAILED;
    }

    private String whatToDo(CertificateSet.ExistsException e, Path out, Optional<Path> authority) {
        String other = "choose another " + OUT;
        if (!e.isReplaceable()) {
            return other;
        }
        Path folder = directory.resolve(out);
        boolean hasAuthority =
                authority.isEmpty()
                        && Files.exists(folder.resolve(CertificateSet.CA))
                        && Files.exists(folder.resolve(CertificateSet.CA_KEY));
        return other
                + (hasAuthority ? " with " + AUTHORITY + " " + shell(out) + " to reuse its CA" : "")
                + ", or "
                + FORCE
                + (authority.isPresent() ? " to replace them" : " to replace all six files");
    }

    private static String reason(IOException e) {
        return e instanceof FileSystemException file
                ? file.getFile()
                        + ": "
                        + (file.getReason() == null
                                ? e.getClass().getSimpleName().replace("Exception", "")
                                : file.getReason())
                : String.valueOf(e.getMessage());
    }

    private static String text(Path out, Path authority, List<String> hosts, CertificateSet made) {
        return """
        Generated certificates, valid until %s:
          %s and %s: the certificate authority
          %s and %s: a server or member, as %s
          %s and %s: a client

        HTTP:
          concord start --tls-cert %4$s --tls-key %5$s
          curl --cacert %2$s https://localhost:4000/api/v1/health

        HTTP with client certificates (mutual TLS):
          concord start --tls-cert %4$s --tls-key %5$s --tls-client-ca %2$s
          curl --cacert %2$s --cert %7$s --key %8$s https://localhost:4000/api/v1/health

        For TLS between cluster members, add on each member:
          --raft-tls-cert %4$s --raft-tls-key %5$s --raft-tls-ca %2$s\
        """
                .formatted(
                        made.until(),
                        shell(out.resolve(CertificateSet.CA)),
                        shell(authority.resolve(CertificateSet.CA_KEY)),
                        shell(out.resolve(CertificateSet.SERVER)),
                        shell(out.resolve(CertificateSet.SERVER_KEY)),
                        hosts.stream().collect(Collectors.joining(", ")),
                        shell(out.resolve(CertificateSet.CLIENT)),
                        shell(out.resolve(CertificateSet.CLIENT_KEY)));
    }

    private static void write(
            JsonGenerator json, Path out, Path authority, List<String> hosts, CertificateSet made)
            throws IOException {
        json.writeStringField("valid_until", made.until().toString());
        json.writeArrayFieldStart("hosts");
        for (String host : hosts) {
            json.writeString(host);
        }
        json.writeEndArray();
        json.writeStringField("ca", out.resolve(CertificateSet.CA).toString());
        json.writeStringField("ca_key", authority.resolve(CertificateSet.CA_KEY).toString());
        json.writeStringField("server", out.resolve(CertificateSet.SERVER).toString());
        json.writeStringField("server_key", out.resolve(CertificateSet.SERVER_KEY).toString());
        json.writeStringField("client", out.resolve(CertificateSet.CLIENT).toString());
        json.writeStringField("client_key", out.resolve(CertificateSet.CLIENT_KEY).toString());
    }

    /// Quotes a path for the shell.
    private static String shell(Path path) {
        String text = path.toString();
        return text.matches("[A-Za-z0-9_./+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
