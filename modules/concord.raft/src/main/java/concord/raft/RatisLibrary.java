package concord.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import concord.core.ConcordException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;

/// Checks the bundled Ratis before its first use.
final class RatisLibrary {

    private static final String SERVER = "server/impl/RaftServerImpl";

    /// A class from each of Ratis' jars that the build edits, and a name that only the edited one
    /// has. The content is checked, since merging jars into one leaves no other trace of the
    /// origin.
    private static final Map<String, String> EDITED =
            Map.of(
                    SERVER,
                    "MemberHooks",
                    "server/protocol/TermIndex",
                    "PlainTermIndex",
                    "util/FileUtils",
                    "LoggerHooks",
                    "client/RaftClient",
                    "LoggerHooks",
                    "thirdparty/com/google/protobuf/UnsafeUtil",
                    "UnsafeHooks");

    private RatisLibrary() {}

    /// @throws ConcordException.OpenFailed if the application has a Ratis of its own
    static void prepare() {
        Module ratis = RaftServer.class.getModule();
        try {
            if (!ratis.isNamed()) { // modules cannot share a package
                requireEdited(ratis.getClassLoader());
            }
        } catch (IOException e) {
            throw new ConcordException.OpenFailed("cannot inspect the Ratis library: " + e, e);
        }
    }

    /// A hidden server is refused too: the application's own Raft groups would run with our edits.
    private static void requireEdited(ClassLoader loader) throws IOException {
        for (Map.Entry<String, String> edited : new TreeMap<>(EDITED).entrySet()) {
            Stream<URL> copies = loader.resources("org/apache/ratis/" + edited.getKey() + ".class");
            for (URL copy : (edited.getKey().equals(SERVER) ? copies : copies.limit(1)).toList()) {
                try (InputStream in = copy.openStream()) {
                    if (!new String(in.readAllBytes(), ISO_8859_1).contains(edited.getValue())) {
                        throw new ConcordException.OpenFailed(
                                "the class path has another Apache Ratis ("
                                        + copy
                                        + "). A member is safe only with the patched one in thirdparty-ratis, and the two"
                                        + " cannot share a class loader. Exclude the org.apache.ratis artifacts, or connect to"
                                        + " Concord servers with concord-client-all and leave out concord-raft");
                    }
                }
            }
        }
    }
}
