package concord.cli.remote;

import concord.cli.ExitCode;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Outcome;
import concord.core.Put;
import concord.core.Result;
import concord.core.Store;
import concord.core.Written;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/// `import`: loads JSON or CSV entries written by `export` or other tools.
final class ImportCommand {

    private static final String FILE = "FILE";
    private static final String RAW = "--raw";
    private static final String OBJECT = "--object";
    static final String IF_ABSENT = "--if-absent";
    static final String PREFIX = "--prefix";
    static final String DRY_RUN = "--dry-run";

    /// The size of a batch: below any server's `batch.max` and well below its request size limit.
    private static final int BATCH = 100;

    private static final int BATCH_BYTES = 1 << 20;

    private static final Pattern TABLE =
            Pattern.compile("\\.[ct]sv(\\.gz)?$", Pattern.CASE_INSENSITIVE);
    private static final String NO_COLUMNS =
            "CSV needs a header row with the columns key and value, on its first line";

    private final Call call;
    private final Store store;
    private final ImportedLine.Options options;

    /// The server's time, which governs expiry and may differ from the local clock.
    private final Instant now;

    private final Set<ImportForm> forms = EnumSet.noneOf(ImportForm.class);
    private final Set<String> ignored = new TreeSet<>();
    private final List<Put> batch = new ArrayList<>();
    private int batchBytes;
    private long imported;
    private long kept;
    private long ended;
    private long leased;

    private ImportCommand(Call call) throws IOException {
        this.call = call;
        this.store = call.store();
        this.options =
                new ImportedLine.Options(call.option(PREFIX), call.flag(OBJECT), call.flag(RAW));
        this.now = store.now();
    }

    static CommandSpec spec(Shell shell) {
        Command command =
                Command.ofServer(
                                shell,
                                "import",
                                "Imports entries exported by Concord or other tools.")
                        .optionalParameter(FILE, "Input file, or '-' for standard input.")
                        .flag(IF_ABSENT, "Skips keys that already exist.")
                        .option(
                                PREFIX,
                                "TEXT",
                                "Prepends this text to every key of the file."
                                        + " With --from-etcd, copies only the keys that have it.")
                        .flag(OBJECT, "Imports each field of a plain JSON object as a key.")
                        .flag(DRY_RUN, "Reads the input and writes nothing.")
                        .flag(RAW, "Keeps the values of an etcd or Consul export byte for byte.");
        return EtcdImport.on(command)
                .note(
                        "An entry is a JSON object with \"key\" and \"value\", as written by"
                                + " 'export', 'list -o json' and the HTTP API. Entries may be one"
                                + " per line, span lines or form an array; \"expires_at\" and"
                                + " \"ttl\" are preserved. Also accepted: the output of 'etcdctl"
                                + " get -w json' and 'consul kv export', and CSV with a header row"
                                + " that has the columns key and value. The file may be"
                                + " gzip-compressed. Expired and leased entries are skipped."
                                + " Entries are written in batches of "
                                + BATCH
                                + " per revision. An invalid entry stops the import; earlier"
                                + " entries stay in the store, and it is safe to import again.")
                .example("concord import all.jsonl")
                .example("echo '{\"key\": \"a\", \"value\": 1}' | concord import -")
                .example("concord import --object --prefix app/ settings.json")
                .example("concord import --from-etcd http://127.0.0.1:2379 --follow")
                .runs(ImportCommand::dispatch);
    }

    private static int dispatch(Call call) throws IOException, InterruptedException {
        if (call.flag(EtcdImport.FROM) == call.optionalParameter(FILE).isPresent()) {
            throw new UsageException("specify either a file or " + EtcdImport.FROM);
        }
        if (call.flag(EtcdImport.FROM)) {
            call.atMostOneOf(EtcdImport.FROM, OBJECT);
            return new EtcdImport(call).run();
        }
        for (String option : EtcdImport.OPTIONS) {
            if (call.flag(option)) {
                throw new UsageException(option + " needs " + EtcdImport.FROM);
            }
        }
        return new ImportCommand(call).run();
    }

    private int run() throws IOException {
        String name = call.parameter(FILE);
        if (name.equals(Input.STANDARD)) {
            name = "standard input";
            read(call.shell().terminal().in(), name, 0);
        } else {
            Path file = call.shell().file(name);
            try (InputStream in = Files.newInputStream(file)) {
                read(in, name, Files.size(file));
            }
        }
        for (ImportForm form : forms) {
            boolean isRequested = form == ImportForm.OBJECT ? options.plain() : options.raw();
            if (!form.told().isEmpty() && !isRequested) {
                call.shell().terminal().complain(name + " was read " + form.told());
            }
        }
        if (!ignored.isEmpty()) {
            call.shell()
                    .terminal()
                    .complain(
                            "%s: ignored the fields %s; an entry has %s"
                                    .formatted(
                                            name,
                                            String.join(", ", ignored),
                                            String.join(", ", ImportedLine.FIELDS)));
        }
        call.answer()
                .tell(
                        "%d %s%s%s%s"
                                .formatted(
                                        imported,
                                        call.flag(DRY_RUN) ? "would be imported" : "imported",
                                        more(kept, "already existed and are unchanged"),
                                        more(ended, "have expired"),
                                        more(leased, "belong to a lease and were skipped")),
                        json -> {
                            json.writeNumberField("imported", imported);
                            json.writeNumberField("kept", kept);
                            json.writeNumberField("expired", ended);
                            json.writeNumberField("leased", leased);
                        });
        return ExitCode.OK;
    }

    static String more(long count, String what) {
        return count == 0 ? "" : ", " + count + " " + what;
    }

    private void read(InputStream in, String name, long size) throws IOException {
        Progress progress = new Progress(call.shell().terminal(), "import", size);
        ImportSource values = ImportSource.of(size == 0 ? in : new CountedInput(in, progress::at));
        try (progress) {
            for (byte[] json = values.next(); json != null; json = values.next()) {
                for (ImportedLine entry : ImportedLine.parse(json, options)) {
                    take(entry);
                }
                if (size == 0) {
                    progress.at(values.line());
                }
            }
            send();
            if (!values.leftOut().isEmpty()) {
                call.shell().terminal().complain(name + ": ignored " + values.leftOut());
            }
        } catch (ImportedLine.WrongException e) {
            send();
            boolean isTable = TABLE.matcher(name).find() && values instanceof ImportedValues;
            throw new IOException(
                    "line %d of %s: %s\n%d were imported before it; fix the line and import again"
                            .formatted(
                                    values.line(),
                                    name,
                                    isTable ? NO_COLUMNS : e.getMessage(),
                                    imported),
                    e);
        } catch (ConcordException.InvalidRequest | ConcordException.InvalidKey e) {
            throw new IOException(
                    "up to line %d of %s, of which %d were imported: %s"
                            .formatted(values.line(), name, imported, e.getMessage()),
                    e);
        }
    }

    private void take(ImportedLine read) throws ImportedLine.WrongException {
        forms.add(read.form());
        if (forms.size() > 1 && forms.contains(ImportForm.OBJECT)) {
            throw new ImportedLine.WrongException(
                    "some objects have the field 'key' and others do not");
        }
        ignored.addAll(read.ignored());
        if (read.lease()) {
            leased++;
            return;
        }
        Optional<Put> put = read.put(now);
        if (put.isEmpty()) {
            ended++;
            return;
        }
        Put wanted = put.get();
        batch.add(call.flag(IF_ABSENT) ? wanted.when(Condition.ABSENT) : wanted);
        batchBytes += wanted.value().length();
        if (batch.size() == BATCH || batchBytes > BATCH_BYTES) {
            send();
        }
    }

    private void send() {
        if (call.flag(DRY_RUN)) {
            imported += batch.size();
            batch.clear();
        }
        if (batch.isEmpty()) {
            return;
        }
        for (Result result : store.bulk(List.copyOf(batch))) {
            if (result instanceof Written written && written.outcome() == Outcome.DONE) {
                imported++;
            } else {
                kept++;
            }
        }
        batch.clear();
        batchBytes = 0;
    }
}
