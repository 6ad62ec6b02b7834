package concord.simulation;

import concord.simulation.kernel.Watchdog;
import concord.simulation.weave.Bug;
import concord.simulation.weave.MutantSwitch;
import concord.simulation.weave.Mutants;
import concord.simulation.weave.ProgramLoader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// The main class of a JVM that simulates. It reads seeds, each with a mutant to turn on, and
/// writes their outcomes.
final class Worker {

    private Worker() {}

    /// @param arguments the bug to plant, the seed of the sample of mutants, and their numbers
    @SuppressWarnings("unchecked") // the class is in another loader, and cannot be named here
    static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Mutants mutants =
                Mutants.sample(
                        Long.parseLong(arguments[1]),
                        Stream.of(arguments).skip(2).map(Integer::valueOf).toList());
        ClassLoader loader = new ProgramLoader(Bug.valueOf(arguments[0]), mutants);
        Thread.currentThread().setContextClassLoader(loader);
        var simulation =
                (LongFunction<Outcome>)
                        loader.loadClass("concord.simulation.world.Simulation")
                                .getConstructor()
                                .newInstance();
        Thread.ofPlatform().daemon().start(new Watchdog());
        var seeds = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        var outcomes = new ObjectOutputStream(System.out);
        outcomes.flush();
        for (String seed = seeds.readLine(); seed != null; seed = seeds.readLine()) {
            MutantSwitch.turnOn(Integer.parseInt(seeds.readLine()));
            outcomes.writeObject(simulation.apply(Long.parseLong(seed)));
            outcomes.writeBoolean(isWornOut());
            outcomes.reset();
            outcomes.flush();
        }
    }

    /// A thread that is abandoned at a monitor is never collected, and keeps its member alive.
    private static boolean isWornOut() {
        return java.lang.management.ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(it -> it.getName().equals("Tenured Gen"))
                .map(it -> it.getCollectionUsage())
                .anyMatch(it -> it.getUsed() > it.getMax() / 4 * 3);
    }
}
