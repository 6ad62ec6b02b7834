package concord.system.structure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Product code tells failures apart by their type, error code, cause or `FailureDetail`. It does
/// not search their messages, whose wording may change. This test lists the exceptions, so that a
/// new one fails it. It reads the sources, and sees only the usual ways to search a text.
class MessageMatchingTest {

    private static final String MESSAGE = "\\.get(?:Original|Localized)?Message\\(\\)";
    private static final String SEARCH =
            "\\s*\\.(?:contains|startsWith|endsWith|matches|indexOf|equals|split|replace)\\(";

    /// The names under which the text of a failure is passed on, as a variable or a method.
    private static final String PASSED_ON =
            "(?i:why|reason|failure|problem|message|refusal|description)(?:\\(\\w*\\))?\\)?";

    private static final List<Pattern> MATCHING =
            Stream.of(
                            // A message is searched directly.
                            MESSAGE + "\\)?" + SEARCH + "[^']",
                            "\\.matcher\\([^;]*" + MESSAGE,
                            // A message is searched through a variable.
                            "(?s)String (\\w+) =[^;]*" + MESSAGE + ".*\\b\\1" + SEARCH + "[^']",
                            // The text of a failure is searched where it arrives.
                            PASSED_ON
                                    + "\\s*\\.(?:contains|startsWith|endsWith|matches|indexOf)\\([^']",
                            // Any text is searched for several words.
                            "\\.(?:contains|startsWith|endsWith|matches)\\(\\s*\"[^\"]*[a-z] [a-z]")
                    .map(Pattern::compile)
                    .toList();

    @Test
    void onlyTheListedFilesSearchMessages() throws IOException {
        assertEquals(
                new TreeSet<>(
                        List.of(
                                // The one decoder of stored replies.
                                "core/value/FailurePhrase",
                                // The text of the JDK or the operating system, which has no finer
                                // type.
                                "cli/shell/Output",
                                "core/file/PortOwner",
                                "tls/ReloadingTrustManager",
                                "tls/TlsMaterial",
                                // The text of a library, which has no finer type either.
                                "cli/config/YamlFile",
                                "client/Failures",
                                "client/Faults",
                                "core/value/BrokenJson",
                                "web/http/UnroutedFailures",
                                // The text of an etcd server, which its own clients match too.
                                "cli/data/etcd/Gateway",
                                // This only lays out a message of Concord, and decides nothing by
                                // it.
                                "cli/doctor/CertificateCheck")),
                ProductSources.where(MessageMatchingTest::searchesMessage),
                "Do not search the words of a failure. Ask its type, its ErrorCode or FailureDetail.of, or PeerFailure.kind for a call to a member. Remove a file from this list once it searches no more.");
    }

    @Test
    void theSearchFindsTheUsualForms() {
        assertTrue(searchesMessage("String.valueOf(e.getMessage()).contains(FULL)"));
        assertTrue(searchesMessage("FULL.matcher(e.getMessage()).find()"));
        assertTrue(searchesMessage("String why = e.getMessage(); return why.startsWith(FULL);"));
        assertTrue(searchesMessage("problem.contains(\"is full\")"));
        assertTrue(searchesMessage("failure.contains(ClusterSettings.SECRET.name())"));
        assertTrue(searchesMessage("why.equals(Pipe.CLOSED) || why.contains(\"reset\")"));
        assertTrue(searchesMessage("PeerService.reason(e).endsWith(REASON)"));
        assertFalse(searchesMessage("log(e.getMessage()); return name.contains(\"/\");"));
    }

    private static boolean searchesMessage(String source) {
        return MATCHING.stream().anyMatch(it -> it.matcher(source).find());
    }
}
