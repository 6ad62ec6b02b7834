package example.coordination;

import concord.core.Concord;
import concord.core.Store;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// An example program, which receives a store and an output stream.
@FunctionalInterface
interface Program {

    void run(Store store, PrintStream out) throws Exception;

    /// Runs a program against a durable store in a temporary directory.
    static void main(Program program) throws Exception {
        Path directory = Files.createTempDirectory("concord");
        try (Concord concord = Concord.open(directory)) {
            program.run(concord.store(), System.out);
        }
        System.out.println("The data is in " + directory + ".");
    }
}
