package concord.simulation;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A [Worker], which is started when it is needed and replaced when it is worn out.
final class WorkerProcess implements AutoCloseable {

    /// Nothing that the program can see may depend on this machine, or on earlier seeds.
    private static final List<String> OPTIONS =
            List.of(
                    "-Xms2g",
                    "-Xmx2g",
                    "-Xmn600m",
                    "-XX:+UseSerialGC",
                    "-XX:ActiveProcessorCount=2",
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "-XX:+UseTransparentHugePages",
                    // The profile is flat, so it pays to compile many methods soon.
                    "-XX:FreqInlineSize=60",
                    "-XX:MaxInlineLevel=6",
                    "-XX:InlineSmallCode=700",
                    "-XX:LoopOptsCount=5",
                    "-XX:-UseSuperWord",
                    // Compiled code must release each monitor, and give each exception its message.
                    "-XX:-EliminateLocks",
                    "-XX:-OmitStackTraceInFastThrow",
                    "-XX:+UnlockExperimentalVMOptions",
                    "-XX:hashCode=2",
                    "-XX:+DisplayVMOutputToStderr",
                    "-Xlog:disable",
                    "-XX:MaxJavaStackTraceDepth=20",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Djdk.trackAllThreads=false",
                    "-Duser.language=en",
                    "-Duser.timezone=UTC");

    private record Running(Process process, ObjectInputStream outcomes) {}

    private final List<String> command;
    private @Nullable Running running;

    /// @param arguments those of the [Worker]
    WorkerProcess(List<String> options, List<String> arguments) {
        this.command = command(options, Worker.class, arguments);
    }

    /// The command line of a JVM that can simulate.
    static List<String> command(List<String> options, Class<?> main, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        return command;
    }

    Outcome run(long seed, int mutant) {
        try {
            if (running == null) {
                Process process =
                        new ProcessBuilder(command)
                                .redirectError(ProcessBuilder.Redirect.INHERIT)
                                .start();
                running = new Running(process, new ObjectInputStream(process.getInputStream()));
            }
            running.process.outputWriter().append(seed + "\n" + mutant + "\n").flush();
            Outcome outcome = (Outcome) running.outcomes.readObject();
            if (running.outcomes.readBoolean()) {
                close();
            }
            return outcome;
        } catch (IOException | ClassNotFoundException e) {
            close();
            return new Outcome(
                    seed,
                    0,
                    0,
                    "the simulating JVM has ended; see its output above (" + e + ")",
                    Set.of(),
                    Set.of(),
                    new BitSet(),
                    List.of());
        }
    }

    @Override
    public void close() {
        if (running != null) {
            running.process.destroy();
            running.process.onExit().join();
            running = null;
        }
    }
}
