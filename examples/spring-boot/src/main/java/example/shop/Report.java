package example.shop;

import java.time.Instant;
import concord.core.Range;
import concord.core.Store;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Records the number of items once an hour. Every instance tries, and ShedLock admits one.
@Component
class Report {

    private static final System.Logger LOG = System.getLogger(Report.class.getName());

    private final Store store;

    Report(Store store) {
        this.store = store;
    }

    @Scheduled(fixedDelayString = "1s")
    @SchedulerLock(
            name = "report",
            lockAtLeastFor = "${report.period:1h}",
            lockAtMostFor = "${report.limit:2h}")
    public void write() {
        LOG.log(System.Logger.Level.INFO, "Writing the report of " + Instant.now());
        store.put("report", store.count(Range.prefix("stock/")));
    }
}
