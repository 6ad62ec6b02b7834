package example.shop;

import java.io.Serializable;
import java.util.UUID;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Caches quotes, so that every instance returns the same one until it expires.
@RestController
class Quotes {

    record Quote(UUID id, String item) implements Serializable {}

    @GetMapping("/quotes/{item}")
    @Cacheable("quotes")
    Quote quote(@PathVariable String item) {
        return new Quote(UUID.randomUUID(), item);
    }
}
