package concord.system.manual;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.image.Image;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that the links, settings, metrics and messages in the manual exist, and that its figures
/// agree.
class ManualTest {

    private static final Path DOCS = Image.ROOT.resolve("docs");

    private static final Path RUNBOOK = DOCS.resolve("runbook.md");

    /// Span attributes, audit events and a file, whose names look like those of settings.
    private static final Set<String> NOT_SETTINGS =
            Set.of(
                    "http.request.method",
                    "http.response.status_code",
                    "http.route",
                    "auth.login",
                    "audit.open",
                    "audit.close",
                    "audit.dropped",
                    "audit.retention",
                    "audit.head");

    @Test
    void linksLeadToFilesAndHeadings() {
        assertEach(
                pages(),
                "]\\((?!https?:)([^)#]*)#?([^)]*)\\)",
                (page, link) -> {
                    Path target =
                            link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                    return Files.exists(target)
                            && (link.group(2).isEmpty() || anchors(target).contains(link.group(2)));
                });
    }

    @Test
    void everyPageIsInAnIndex() {
        String index = read(DOCS.resolve("README.md"));
        String lists = index.substring(index.indexOf("## Start\n"));
        for (String folder : List.of("", "contributing/", "contributing/upstream/")) {
            assertListed(DOCS.resolve(folder), lists, folder);
        }
        assertListed(DOCS.resolve("adr"), read(DOCS.resolve("adr/README.md")), "");
    }

    @Test
    void settingsExist() {
        Set<String> names = defaults().keySet();
        String groups =
                names.stream()
                        .map(it -> it.substring(0, it.indexOf('.')))
                        .distinct()
                        .collect(joining("|"));
        assertEach(
                pages(),
                "`((?:" + groups + ")\\.[a-z._-]+)[`:]",
                (_, name) -> names.contains(name.group(1)) || NOT_SETTINGS.contains(name.group(1)));
    }

    @Test
    void defaultsAreThoseOfTheSettings() {
        Map<String, String> defaults = defaults();
        assertEach(
                pages(),
                "`([a-z.-]+)`\\s\\(default\\s(`.*?`)",
                (_, quote) -> quote.group(2).equals(defaults.get(quote.group(1))));
    }

    @Test
    void metricsExist() {
        String sources = sources();
        assertEach(
                pages(),
                "`(concord_[a-z_]+)`",
                (_, name) -> sources.contains('"' + name.group(1) + '"'));
    }

    @Test
    void troubleshootingQuotesRealMessages() {
        String sources = sources();
        assertEach(
                List.of(DOCS.resolve("errors.md"), RUNBOOK),
                "\"(.+?)\"",
                (_, quote) -> sources.contains(quote.group(1)));
    }

    @Test
    void theRunbookHasExactlyTheAlertsAndEachLinksToItsEntry() {
        Set<String> alerts = new TreeSet<>();
        for (Path file : files(Image.ROOT.resolve("deploy/prometheus"), 1, "alerts.yml").toList()) {
            for (String rule : Stream.of(read(file).split("- alert: ", -1)).skip(1).toList()) {
                String name = rule.substring(0, rule.indexOf('\n'));
                String link = "docs/runbook.md#" + name.toLowerCase(Locale.ROOT);
                assertTrue(rule.contains(" runbook_url: " + link + "\n"), file + ": " + name);
                alerts.add(name);
            }
        }
        assertEquals(
                List.copyOf(alerts),
                find("^##+ (.*)", RUNBOOK)
                        .map(heading -> heading.group(1))
                        .dropWhile(heading -> !heading.equals("Alerts"))
                        .skip(1)
                        .sorted()
                        .toList());
    }

    @Test
    void thePagesThatCodeAndManifestsNameExist() {
        assertEach(
                Stream.concat(
                                mainSources(),
                                files(Image.ROOT.resolve("deploy"), 2, "")
                                        .filter(Files::isRegularFile))
                        .toList(),
                "docs/([\\w/-]+\\.md)",
                (_, name) -> Files.exists(DOCS.resolve(name.group(1))));
    }

    @Test
    void theReadmeShowsTheFiguresOfThePagesOfResults() {
        String results =
                read(DOCS.resolve("performance.md"))
                        + read(Image.ROOT.resolve("tests/bench/throughput.md"))
                        + read(Image.ROOT.resolve("tests/bench/costs.md"));
        List<String> sections = List.of(results.split("<!-- bench:"));
        assertEach(
                List.of(Image.ROOT.resolve("README.md")),
                "^\\|[^|]+\\|[^|]+\\| (\\d[^|]*) \\| (?:([^|]+): ([^|]+))? \\|$",
                (_, row) -> sections.stream().anyMatch(section -> reports(section, row)));
    }

    /// Whether cells of a section begin with the row's figure, its peer and the peer's figure.
    private static boolean reports(String section, MatchResult row) {
        return Stream.of(row.group(1), row.group(2), row.group(3))
                .allMatch(cell -> cell == null || section.contains("| " + cell));
    }

    /// Fails if any match is wrong, or if there are no matches to check.
    private static void assertEach(
            List<Path> pages, String pattern, BiPredicate<Path, MatchResult> isRight) {
        List<String> wrong = new ArrayList<>();
        boolean none = true;
        for (Path page : pages) {
            for (MatchResult match : find(pattern, page).toList()) {
                none = false;
                if (!isRight.test(page, match)) {
                    wrong.add(Image.ROOT.relativize(page) + ": " + match.group());
                }
            }
        }
        assertFalse(none, "nothing matches " + pattern);
        assertEquals(List.of(), wrong);
    }

    private static void assertListed(Path folder, String index, String prefix) {
        assertEquals(
                List.of(),
                files(folder, 1, ".md")
                        .filter(page -> !page.endsWith("README.md"))
                        .filter(page -> !index.contains("(" + prefix + page.getFileName() + ")"))
                        .toList());
    }

    /// Reads the generated tables, which [concord.image.ConfigurationPageIT] compares with the
    /// code.
    private static Map<String, String> defaults() {
        return find("^\\| `([a-z.-]+)` \\| (.*?) \\|", DOCS.resolve("configuration.md"))
                .collect(toMap(row -> row.group(1), row -> row.group(2)));
    }

    private static Set<String> anchors(Path page) {
        return find("^(?:#+ |<a id=)([^<\\n]*)", page)
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .collect(toSet());
    }

    /// Searches a page outside its code blocks.
    private static Stream<MatchResult> find(String pattern, Path page) {
        String prose = read(page).replaceAll("(?ms)^```.*?^```$", "");
        return Pattern.compile(pattern, Pattern.MULTILINE).matcher(prose).results();
    }

    /// The product's code without comment lines, and with split string literals joined.
    private static String sources() {
        return mainSources()
                .map(ManualTest::read)
                .collect(joining())
                .replaceAll("(?m)^ *//.*|\"\\s*\\+\\s*\"", "");
    }

    private static Stream<Path> mainSources() {
        return files(Image.ROOT.resolve("modules"), 2, "src")
                .flatMap(source -> files(source.resolve("main"), Integer.MAX_VALUE, ".java"));
    }

    private static List<Path> pages() {
        return Stream.of(
                        files(Image.ROOT, 2, ".md"),
                        files(DOCS, 3, ".md"),
                        files(Image.ROOT.resolve("tests"), 3, ".md"))
                .flatMap(pages -> pages)
                .filter(page -> !page.toString().contains("/target/"))
                .distinct()
                .toList();
    }

    private static Stream<Path> files(Path folder, int depth, String suffix) {
        try (Stream<Path> files = Files.walk(folder, depth)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
