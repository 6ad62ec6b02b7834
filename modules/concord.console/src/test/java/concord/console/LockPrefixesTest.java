package concord.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.recipe.Claim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The console has no build step, so its script repeats the prefixes of the recipes.
class LockPrefixesTest {

    @Test
    void theScriptSpellsEachPrefixOnce() throws IOException {
        String script =
                Files.readString(Path.of("src/main/resources/concord/console/app/api/locks.js"));
        assertEquals(
                Stream.of(Claim.Kind.values()).map(Claim.Kind::prefix).distinct().sorted().toList(),
                Pattern.compile("'(\\w+/)'")
                        .matcher(script)
                        .results()
                        .map(it -> it.group(1))
                        .sorted()
                        .toList());
    }
}
