package concord.image;

import concord.core.Setting;
import concord.core.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Generates the reference in `docs/configuration.md` from the settings of the linked modules.
///
/// ```
/// java -m concord.image/concord.image.ConfigurationPage PAGE
/// ```
public final class ConfigurationPage {

    private static final String BEGIN =
            "<!-- every setting, generated: see ConfigurationPage -->\n";
    private static final String END = "<!-- end of the settings -->\n";

    /// A heading, and the first words of the names of its settings.
    private record Subject(String heading, List<String> groups) {}

    private static final List<Subject> SUBJECTS =
            List.of(
                    subject("Member and storage", "node", "data", "snapshot", "compression"),
                    subject("Reads and history", "read", "history"),
                    subject("Limits", "limits", "batch"),
                    subject("HTTP and gRPC port", "http", "tls", "auth", "console"),
                    subject("etcd port", "etcd"),
                    subject("Cluster and discovery", "cluster"),
                    subject("Raft", "raft"),
                    subject("Backups", "backup"),
                    subject("Audit trail", "audit"),
                    subject("Logs, metrics and traces", "log", "metrics", "tracing"));

    private ConfigurationPage() {}

    private static Subject subject(String heading, String... groups) {
        return new Subject(heading, List.of(groups));
    }

    /// Writes the page to stdout, with its reference regenerated.
    public static void main(String[] arguments) throws IOException {
        System.out.print(renewed(Files.readString(Path.of(arguments[0]))));
    }

    private static String renewed(String page) {
        int begin = page.indexOf(BEGIN);
        int end = page.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new IllegalStateException(
                    "the page lacks " + BEGIN.strip() + " or " + END.strip());
        }
        return page.substring(0, begin + BEGIN.length()) + reference() + page.substring(end);
    }

    private static String reference() {
        StringBuilder text = new StringBuilder();
        List<Setting<?>> left = new ArrayList<>(Settings.known());
        for (Subject subject : SUBJECTS) {
            text.append("\n### ").append(subject.heading()).append("\n\n");
            text.append("| Setting | Default | Allowed | Meaning |\n|---|---|---|---|\n");
            for (String group : subject.groups()) {
                List<Setting<?>> settings =
                        left.stream().filter(it -> it.name().startsWith(group + ".")).toList();
                settings.forEach(setting -> text.append(row(setting)));
                left.removeAll(settings);
            }
        }
        if (!left.isEmpty()) {
            throw new IllegalStateException(left + " have no heading; add one to SUBJECTS");
        }
        return text.append('\n').toString();
    }

    /// Leaves out the examples of sizes and durations, which the page gives once.
    private static String row(Setting<?> setting) {
        String allowed = setting.allowed().replaceFirst("(a (size|duration) .*), such as .*", "$1");
        return "| `%s` | %s | %s | %s |\n"
                .formatted(
                        setting.name(),
                        code(setting.defaultText()),
                        cell(allowed),
                        cell(setting.description()));
    }

    private static String code(String text) {
        return text.isEmpty() ? "none" : "`" + cell(text) + "`";
    }

    private static String cell(String text) {
        return text.replace("|", "\\|").replace("<", "&lt;");
    }
}
