package concord.web.http;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.web.grpc.wire.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Compares the table in `docs/errors.md` with the statuses that the server sends.
class ErrorsDocumentTest {

    private static final Path DOCUMENT =
            Path.of(System.getProperty("project.root", "../.."), "docs", "errors.md");

    @Test
    void listsEveryCodeWithItsStatusesAndExceptions() throws IOException {
        List<ConcordException> all =
                List.of(
                        new ConcordException.InvalidKey(""),
                        new ConcordException.InvalidRequest(""),
                        new ConcordException.Unauthorized(""),
                        new ConcordException.Forbidden(""),
                        new ConcordException.NotFound(""),
                        new ConcordException.ConditionFailed(""),
                        new ConcordException.Compacted(1, 2),
                        new ConcordException.BatchTooLarge(""),
                        new ConcordException.ValueTooLarge(""),
                        new ConcordException.Overloaded(""),
                        new ConcordException.OpenFailed(""),
                        new ConcordException.Unavailable(""),
                        ConcordException.Timeout.ofRead(Duration.ZERO),
                        new ConcordException.Damaged(""),
                        new ConcordException.Internal("", null));
        assertEquals(ConcordException.class.getPermittedSubclasses().length, all.size());

        String page = Files.readString(DOCUMENT);
        for (ErrorCode code : ErrorCode.values()) {
            List<ConcordException> failures = all.stream().filter(it -> it.code() == code).toList();
            String names =
                    failures.stream()
                            .map(it -> it.getClass().getSimpleName())
                            .collect(joining("`, `"));
            int http = Failure.of(failures.getFirst(), false).status().code();
            var grpc = Refusal.of(failures.getFirst()).status();
            String row = "| `%s` | %d | `%s` | `%s` |".formatted(code, http, grpc, names);
            assertTrue(page.contains(row), row);
        }
    }
}
