package concord.system.structure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Each lock names the fields that it guards, so that Error Prone checks them.
class StateOwnersTest {

    private static final Pattern LOCK = Pattern.compile("\\bsynchronized\\b|new Reentrant\\w*Lock");

    @Test
    void eachLockNamesWhatItGuards() throws IOException {
        assertEquals(
                Set.of(),
                ProductSources.where(StateOwnersTest::hasUnexplainedLock),
                "put @GuardedBy on its fields, or say in a comment why it \"guards no field\"");
    }

    @Test
    void theSearchFindsTheUsualForms() {
        assertTrue(hasUnexplainedLock("synchronized void add() {}"));
    }

    private static boolean hasUnexplainedLock(String source) {
        return LOCK.matcher(code(source)).find()
                && !source.contains("package org.apache.ratis") // the hooks lock Ratis' own state
                && !source.contains("@GuardedBy")
                && !source.replaceAll("\\s*\n\\s*/+", "").contains("guards no field");
    }

    private static String code(String source) {
        return source.replaceAll("//.*", "");
    }
}
