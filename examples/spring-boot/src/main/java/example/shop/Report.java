package example.shop;

import concord.core.Range;
import concord.core.Store;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Records the number of items once an hour. Every instance tries, and ShedLock admits one.
@Component
class Report {

    private final Store store;

    Report(Store store) {
        this.store = store;
    }

    @Scheduled(fixedDelayString = "1s")
    @SchedulerLock(name = "report", lockAtLeastFor = "1h")
    public void write() {
        store.put("report", store.count(Range.prefix("stock/")));
    }
}
