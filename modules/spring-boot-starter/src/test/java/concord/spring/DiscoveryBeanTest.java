package concord.spring;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.spi.MemberDiscovery;
import concord.testkit.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class DiscoveryBeanTest {

    /// The member finds nobody and gives up, which is quicker than forming a cluster.
    @Test
    void theMemberAsksTheApplicationsBean(@TempDir Path directory) {
        AtomicBoolean isAsked = new AtomicBoolean();
        MemberDiscovery bean =
                () -> {
                    isAsked.set(true);
                    return List.of();
                };
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(MemberAutoConfiguration.class))
                .withBean(MemberDiscovery.class, () -> bean)
                .withPropertyValues(
                        "concord.data.dir=" + directory,
                        "concord.raft.host=127.0.0.1",
                        "concord.raft.port=" + FreePorts.find(1).getFirst(),
                        "concord.cluster.autopilot=true",
                        "concord.cluster.discovery=custom",
                        "concord.cluster.bootstrap-expect=2",
                        "concord.cluster.open-timeout=1ms")
                .run(context -> {
                    String why = requireNonNull(context.getStartupFailure()).toString();
                    assertTrue(why.contains("cluster.open-timeout"), why);
                });
        assertTrue(isAsked.get());
    }
}
