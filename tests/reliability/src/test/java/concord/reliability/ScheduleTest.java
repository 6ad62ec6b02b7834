package concord.reliability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.reliability.fault.Fault;
import concord.reliability.fault.FaultKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {

    @Test
    void everyKindComesBeforeAnyIsRepeated() {
        Plan plan = Plan.parse(Path.of("."), "--members", "3");
        Schedule schedule = new Schedule(plan);
        Random random = new Random(1);

        Set<FaultKind> all = EnumSet.copyOf(plan.faults());
        all.remove(FaultKind.FIRST_MEMBER);

        Set<FaultKind> first =
                Stream.generate(() -> schedule.next(Duration.ofSeconds(30), random))
                        .flatMap(List::stream)
                        .limit(all.size())
                        .map(Fault::kind)
                        .collect(Collectors.toSet());

        assertEquals(all, first);
    }
}
