package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/// The client accepts a placeholder as its token, since a cluster may have it.
class PlaceholderTokenTest {

    @Test
    void onlyAPlaceholderCausesAWarning() {
        Thread caller = Thread.currentThread(); // other tests run meanwhile
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger("concord");
        logger.setFilter(
                line -> !Thread.currentThread().equals(caller) || warnings.add(line.getMessage()));
        try {
            Client.builder("http://127.0.0.1:1")
                    .token("ccd_k3Jx9QwZr7Tb1mN0pLs")
                    .token("${SHOP_TOKEN}");
        } finally {
            logger.setFilter(null);
        }
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().contains("the variable SHOP_TOKEN"), warnings::toString);
    }
}
