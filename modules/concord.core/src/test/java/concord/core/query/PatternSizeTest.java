package concord.core.query;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.re2j.Pattern;
import concord.re2j.PatternSyntaxException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The size of a pattern is right only if it is split into the same pieces as by RE2/J.
class PatternSizeTest {

    private static final String[] PIECES =
            ("[ [ ] ] ^ - - - + a 1 : [:alpha:] [:alpha:] \\x41 \\101 \\0 \\x{41} \\d \\pL \\p{Lu}"
                            + " \\] \\\\ \\Q \\E ( ) (?: (?i) (?P<n> | * ? { } {3} {2,4} 😀")
                    .split(" ", -1);

    @ParameterizedTest
    @ValueSource(strings = {"A", "\\x41", "\\x{41}", "\\101", "\\60"})
    void aParenthesisInAClassHidesNoRepeat(String endOfRange) {
        String pattern = "(a{1000}[+-" + endOfRange + "-[:alpha:](]){100}";
        assertThrows(ConcordException.InvalidRequest.class, () -> KeyPattern.of(pattern));
    }

    @Test
    void itBoundsTheProgramOfRandomPatterns() {
        Random random = new Random(1);
        int valid = 0;
        for (int i = 0; i < 20_000; i++) {
            String middle = i % 2 == 0 ? pieces(random) : "[+-" + pieces(random) + "(]";
            String pattern = "(a{20}" + middle + "){5}";
            try {
                assertTrue(
                        Pattern.compile(pattern).programSize() <= PatternSize.of(pattern), pattern);
                valid++;
            } catch (PatternSyntaxException malformed) {
                // it has no program
            }
        }
        assertTrue(valid > 5_000, valid + " valid patterns");
    }

    private static String pieces(Random random) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(7); left > 0; left--) {
            text.append(PIECES[random.nextInt(PIECES.length)]);
        }
        return text.toString();
    }
}
