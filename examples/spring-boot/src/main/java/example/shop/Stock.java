package example.shop;

import concord.core.Entry;
import concord.core.Store;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Keeps the stock of each item in the store.
@RestController
class Stock {

    record Level(int count) {}

    private final Store store;

    Stock(Store store) {
        this.store = store;
    }

    @PutMapping("/stock/{item}")
    void set(@PathVariable String item, @RequestParam int count) {
        store.put("stock/" + item, new Level(count));
    }

    @GetMapping("/stock/{item}")
    ResponseEntity<Entry> get(@PathVariable String item) {
        return ResponseEntity.of(store.get("stock/" + item));
    }
}
