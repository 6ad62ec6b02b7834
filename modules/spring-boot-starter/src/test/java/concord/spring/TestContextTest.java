package concord.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Store;
import concord.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/// The store of an application's own tests.
@ExtendWith(OutputCaptureExtension.class)
class TestContextTest {

    private static final AtomicReference<Path> DIRECTORY = new AtomicReference<>();

    @RegisterExtension final Applications applications = new Applications();
    private final List<TestContext> opened = new ArrayList<>();

    @SpringBootTest(
            classes = Applications.Everything.class,
            properties = "spring.main.web-application-type=none")
    static class Plain {}

    @TestPropertySource(properties = "spring.config.import=concord:")
    static class Importing extends Plain {}

    @TestPropertySource(properties = "concord.serve=true")
    static class Serving extends Plain {}

    @TestPropertySource(properties = "concord.http.port=0")
    static class OnFreePort extends Serving {}

    static class Placed extends Importing {
        @DynamicPropertySource
        static void place(DynamicPropertyRegistry properties) {
            properties.add("concord.data.dir", () -> String.valueOf(DIRECTORY.get()));
        }
    }

    private ApplicationContext open(Class<?> test) {
        opened.add(new TestContextManager(test).getTestContext());
        return opened.getLast().getApplicationContext();
    }

    @AfterEach
    void closeContexts() {
        opened.forEach(it -> it.markApplicationContextDirty(null));
    }

    @Test
    void eachContextGetsAStoreInMemory(CapturedOutput log) {
        for (Class<?> test : List.of(Plain.class, Importing.class, Serving.class)) {
            ApplicationContext context = open(test);
            Await.until("the leader", context.getBean(Leader.class)::isLeader);
        }
        assertFalse(Files.exists(Path.of("data")));
        assertFalse(log.getAll().contains("Concord listens"));
        assertSame(open(Plain.class), open(Plain.class));

        ApplicationContext importing = open(Importing.class);
        assertNotSame(open(Plain.class), importing);
        importing.getBean(Store.class).put("config/application/colour", "red");
        Await.until("the change", () -> importing.getEnvironment().containsProperty("colour"));
    }

    @Test
    void aTestCanStillChooseAPortOrADirectory(@TempDir Path directory, CapturedOutput log) {
        open(OnFreePort.class);
        assertTrue(log.getAll().contains("Concord listens"));
        DIRECTORY.set(directory.resolve("store"));
        Await.until("the leader", open(Placed.class).getBean(Leader.class)::isLeader);
        assertTrue(Files.isDirectory(directory.resolve("store")));
    }

    @Test
    void testJarsAndTestFramesMakeNoTestContext() {
        open(Plain.class);
        Environment environment =
                applications.start(Applications.client(applications.server())).getEnvironment();
        assertFalse(MemberProperties.isTestDefault(environment, MemberProperties.of(environment)));
    }
}
