package concord.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ShellExample;
import concord.image.Image;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `mvnw` with stand-ins for an installed Maven and for the one in a repository.
@Tag("system")
class MavenWrapperTest {

    private static final String DOWNLOAD = "MVNW_REPOURL=\"file://$PWD/repository/\" ";

    @TempDir Path folder;

    @BeforeEach
    void prepare() throws Exception {
        Files.copy(Image.ROOT.resolve("mvnw"), folder.resolve("mvnw"));
        ShellExample.run(
                """
                set -e
                eval "$(grep ^version= mvnw)"
                name=apache-maven-$version
                published=repository/org/apache/maven/apache-maven/$version
                mkdir -p tools installed old $name/bin $published
                for tool in sh tar gzip sha512sum mkdir mktemp mv rm sed curl; do
                    ln -s "$(command -v $tool)" tools
                done
                echo 'echo Apache Maven 3.10.0 "$@"' >installed/mvn
                echo 'echo Apache Maven 3.9.12 "$@"' >old/mvn
                echo 'echo downloaded "$@"' >$name/bin/mvn
                chmod +x installed/mvn old/mvn $name/bin/mvn
                tar -czf - $name | tee $published/$name-bin.tar.gz | sha512sum | cut -c -128 >sum
                sed "s/^sha512=.*/sha512=$(cat sum)/" mvnw >trusting
                """,
                folder);
    }

    @Test
    void runsTheInstalledMavenUnlessARepositoryIsGiven() throws Exception {
        String installed = "PATH=\"$PWD/installed:$PATH\" ";

        assertEquals("downloaded -v\n", run(installed + DOWNLOAD + "sh trusting -v"));
        assertEquals("Apache Maven 3.10.0 -v\n", run(installed + "sh trusting -v"));
    }

    @Test
    void neverRunsAnOlderMaven() throws Exception {
        String old = "PATH=\"$PWD/old:$PATH\" ";

        assertRefused("needs Maven 3.10, and 'mvn' on the PATH is 3.9.12", old + "sh trusting");
        run(DOWNLOAD + "sh trusting");
        assertEquals("downloaded -v\n", run(old + "sh trusting -v"));
    }

    @Test
    void needsTheRepositoryOnlyOnce() throws Exception {
        assertRefused("set MVNW_REPOURL", "sh trusting");
        run(DOWNLOAD + "sh trusting");

        assertEquals("downloaded -v\n", run("sh trusting -v"));
    }

    @Test
    void keepsNothingOfAnArchiveWithAnotherChecksum() throws Exception {
        assertRefused("has the SHA-512", DOWNLOAD + "sh mvnw");
        assertRefused("Maven is missing", "sh mvnw");
    }

    private void assertRefused(String message, String command) throws Exception {
        String printed = run("! " + command);
        assertTrue(printed.contains(message), printed);
    }

    private String run(String command) throws Exception {
        String environment = "export PATH=\"$PWD/tools\" MAVEN_USER_HOME=home MVNW_REPOURL=; ";
        return ShellExample.run(environment + command, folder);
    }
}
