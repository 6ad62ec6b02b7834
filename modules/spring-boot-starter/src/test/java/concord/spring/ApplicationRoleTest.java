package concord.spring;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Key;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.recipe.Claim;
import concord.core.recipe.Election;
import concord.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.integration.support.locks.LockRegistry;

/// An application whose token has the manual's role, or less.
@Timeout(300)
@Tag("long")
class ApplicationRoleTest {

    private static final String ELECTION = "elections/shop-prod/";

    @RegisterExtension final Applications applications = new Applications();

    private final Concord server =
            applications.server(Settings.parse(Map.of("http.port", "0", "auth.enabled", "true")));
    private final Store store = server.store();

    @EnableSchedulerLock(defaultLockAtMostFor = "1h")
    static class Job {
        @SchedulerLock(name = "${concord.leader.role}/report")
        public void run(Runnable work) {
            work.run();
        }
    }

    private static List<Grant> manualsGrants() throws IOException {
        String page = Files.readString(Path.of("../../docs/spring-boot.md")).replace("\\\n", "");
        List<String> commands =
                page.lines().filter(it -> it.startsWith("concord role put ")).toList();
        assertEquals(1, commands.size());
        return Pattern.compile("--grant (\\S+):(\\S+)")
                .matcher(commands.getFirst())
                .results()
                .map(it -> grant(it.group(1), it.group(2)))
                .toList();
    }

    private static Grant grant(String permissions, String prefix) {
        String[] names = permissions.toUpperCase(Locale.ROOT).split(",", -1);
        return new Grant(
                Stream.of(names).map(Permission::valueOf).collect(toSet()),
                Optional.of(Key.of(prefix)));
    }

    private void allow(List<Grant> grants) {
        server.access().roles().put(new AccessRole("shop", grants));
    }

    private ConfigurableApplicationContext start() {
        return applications.start(
                Applications.client(server)
                        + " spring.config.import=concord: spring.profiles.active=prod"
                        + " concord.leader.enabled=true concord.leader.role=shop-prod"
                        + " concord.client.token="
                        + server.access().tokens().create("shop", List.of("shop")).secret(),
                Job.class);
    }

    private static String notCampaigning(ApplicationContext context) {
        return Applications.health(context, "concord", "details['notCampaigning'] ?: ''");
    }

    @Test
    void theManualsRoleAllowsConfigurationLeaderLocksAndJobs() throws IOException {
        allow(manualsGrants());
        var context = start();

        for (String scope : List.of("application", "shop", "application,prod", "shop,prod")) {
            store.put("config/" + scope + "/greeting", scope);
            Await.until(
                    scope, () -> scope.equals(context.getEnvironment().getProperty("greeting")));
        }
        Await.until(
                "the accepted values", () -> store.count(Range.prefix("config/.accepted/")) > 0);
        Await.until("a leader", context.getBean(Leader.class)::isLeader);
        assertEquals("", notCampaigning(context));

        Lock order = context.getBean(LockRegistry.class).obtain("order");
        assertTrue(order.tryLock());
        List<Claim> held = new ArrayList<>();
        context.getBean(Job.class).run(() -> held.addAll(Claim.list(store, "")));
        order.unlock();
        context.close();

        assertEquals(
                List.of("shop-prod", "order", "shop-prod/report"),
                held.stream().map(Claim::name).toList());
        assertEquals(List.of(), Claim.list(store, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read,delete", "write,delete"})
    void anInstanceSaysThatItMayNotCampaignUntilItMay(String permissions) throws IOException {
        List<Grant> grants = new ArrayList<>(manualsGrants());
        assertTrue(grants.removeIf(it -> it.allows(Permission.READ, Key.of(ELECTION))));
        grants.add(grant(permissions, ELECTION));
        allow(grants);
        var election = new Election(store, "shop-prod", Duration.ofMinutes(1));
        try (var _ = election.campaign("another", Duration.ZERO).orElseThrow()) {
            var context = start();
            Await.until("the reason", () -> notCampaigning(context).contains(ELECTION));

            allow(manualsGrants());
            Await.until("a healthy follower", () -> notCampaigning(context).isEmpty());
        }
    }
}
