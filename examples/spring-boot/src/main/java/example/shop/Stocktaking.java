package example.shop;

import java.time.Duration;
import java.util.concurrent.locks.Lock;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Runs a long job under a lock, on one instance at a time.
@RestController
class Stocktaking {

    private final Lock lock;

    Stocktaking(LockRegistry<Lock> locks) {
        this.lock = locks.obtain("stocktaking");
    }

    @PostMapping("/stocktaking")
    ResponseEntity<String> run(@RequestParam int seconds) throws InterruptedException {
        if (!lock.tryLock()) {
            return ResponseEntity.status(HttpStatus.CONFLICT).body("already running");
        }
        try {
            Thread.sleep(Duration.ofSeconds(seconds)); // stands for the work
            return ResponseEntity.ok("done");
        } finally {
            lock.unlock();
        }
    }
}
