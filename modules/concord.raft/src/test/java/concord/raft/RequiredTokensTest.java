package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Value;
import concord.core.auth.Access;
import concord.core.spi.Arrival;
import concord.core.spi.Surroundings;
import concord.core.spi.TraceContext;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Authentication belongs to the cluster, and not to the settings of one member.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RequiredTokensTest {

    private static final Arrival STRANGER =
            Arrival.from(
                    Arrival.Entrance.HTTP,
                    new InetSocketAddress("192.0.2.1", 1),
                    TraceContext.NONE);

    @TempDir Path directory;

    private static Access stranger(Concord member) {
        return member.spi().admit(Optional.empty(), STRANGER);
    }

    private static void assertClosed(Concord member) {
        assertThrows(
                ConcordException.Unauthorized.class,
                () -> stranger(member).tokens().create("mine", List.of("admin")));
    }

    private Settings.Builder settings() {
        return Settings.builder().set(Settings.DATA_DIR, directory);
    }

    private Concord open(boolean auth) {
        return Concord.open(settings().set(Settings.AUTH_ENABLED, auth).build());
    }

    private Concord openWithRootToken(String secret) {
        return Concord.open(
                settings().build(),
                List.of(),
                new Surroundings() {
                    @Override
                    public Optional<String> rootToken() {
                        return Optional.of(secret);
                    }
                });
    }

    private String rootToken() throws IOException {
        return Files.readString(directory.resolve("root-token")).strip();
    }

    @Test
    @Tag("long")
    void aMemberWithoutTheSettingRequiresTokensLikeItsCluster() {
        try (TestCluster cluster =
                TestCluster.of(3)
                        .set("n1", "auth.enabled", "true")
                        .set("n3", "auth.enabled", "false")
                        .start(directory)) {
            cluster.member("n2").access().tokens().create("owner", List.of("admin"));

            Await.until(
                    "every member requires tokens",
                    () -> cluster.members().stream().allMatch(it -> it.spi().requiresTokens()));
            cluster.stop("n1");
            cluster.stop("n3");
            cluster.restart("n3");

            assertClosed(cluster.member("n2"));
            assertClosed(cluster.member("n3"));
        }
    }

    @Test
    void aRestartWithoutTheSettingOpensNothing() {
        open(true).close();

        try (Concord unset = Concord.open(directory)) {
            assertClosed(unset);
        }
        try (Concord off = open(false)) {
            assertClosed(off);
        }
    }

    @Test
    void onlyAnAdminTurnsItOffAndOnlyWhereTheSettingIsOff() throws IOException {
        try (Concord on = open(true)) {
            Access root = on.as(rootToken());
            var refusal =
                    assertThrows(
                            ConcordException.ConditionFailed.class,
                            root.tokens()::disableAuthentication);
            assertTrue(String.valueOf(refusal.getMessage()).contains("auth.enabled set to false"));
        }
        try (Concord off = open(false)) {
            Access root = off.as(rootToken());
            Access editor = off.as(root.tokens().create("editor", List.of("editor")).secret());
            assertThrows(ConcordException.Forbidden.class, editor.tokens()::disableAuthentication);
            assertClosed(off);

            root.tokens().disableAuthentication();
            stranger(off).store().put("key", Value.of(1));
        }
        try (Concord off = open(false)) {
            assertTrue(stranger(off).store().get("key").isPresent());
        }
        open(true).close();
        try (Concord off = open(false)) {
            assertClosed(off);
        }
    }

    @Test
    void theOwnerOfTheDirectoryGetsOneMoreRootToken() throws IOException {
        open(true).close();
        String lost = rootToken();
        Path request = Files.createFile(directory.resolve("root-token.wanted"));

        try (Concord member = Concord.open(directory)) {
            assertNotEquals(lost, rootToken());
            assertEquals(2, member.as(rootToken()).tokens().list().size());
            assertClosed(member);
        }
        assertFalse(Files.exists(request));
    }

    @Test
    @Tag("system")
    void aSecretThatAnotherUserHasLeftBecomesNoToken() throws IOException {
        open(true).close();
        Files.createFile(directory.resolve("root-token.wanted"));
        Path planted = Files.writeString(directory.resolve("root-token.new"), "chosen");
        Files.setAttribute(planted, "unix:uid", 12_345);

        try (Concord member = Concord.open(directory)) {
            assertThrows(ConcordException.Unauthorized.class, () -> member.as("chosen"));
        }
    }

    @Test
    void aRootTokenImpliesAuthentication() {
        String secret = "an-operator-has-chosen-this-one-0";
        try (Concord member = openWithRootToken(secret)) {
            assertClosed(member);
            assertEquals("root", member.as(secret).token().orElseThrow().name());
        }
    }

    @Test
    void anEmptyRootTokenDoesNotSelectAnOpenStore() {
        assertThrows(ConcordException.InvalidRequest.class, () -> openWithRootToken(""));
    }

    @Test
    void restoringAnOpenBackupOpensNothing() {
        String backup;
        try (Concord open = Concord.open(directory)) {
            open.store().put("key", Value.of(1));
            backup = open.backups().create().name();
        }
        open(true).close();

        try (Concord member = Concord.open(directory)) {
            member.backups().restore(backup);
            assertClosed(member);
        }
    }
}
