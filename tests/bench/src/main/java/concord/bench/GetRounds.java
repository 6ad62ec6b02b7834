package concord.bench;

import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/// Alternates forks of [GetBenchmark] and prints medians and ratios.
record GetRounds(Options options) {
    void run() throws RunnerException {
        var results = new ArrayList<Result>();
        for (int round = 0; round < options.rounds(); round++) {
            for (var target : round % 2 == 0 ? options.targets() : options.targets().reversed()) {
                results.add(fork(target));
                System.out.println(results.getLast().line());
            }
        }
        new Table(options.targets().stream().map(Peer::toString).toList(), results).print("get");
    }

    private Result fork(Peer target) throws RunnerException {
        var method =
                switch (target) {
                    case CONCORD, BASELINE -> "concord";
                    case MAP -> "map";
                    default -> throw new IllegalArgumentException("get has no target " + target);
                };
        var jvm = new ArrayList<>(options.jvm());
        jvm.addAll((target == Peer.MAP ? Peer.CONCORD : target).jvm(options));
        var fork =
                new OptionsBuilder()
                        .include("GetBenchmark." + method)
                        .param("keys", Integer.toString(options.keys()))
                        .forks(1)
                        .jvmArgs(jvm.toArray(String[]::new))
                        .warmupIterations(2)
                        .warmupTime(TimeValue.milliseconds(options.warmup().toMillis() / 2))
                        .measurementIterations(1)
                        .measurementTime(TimeValue.milliseconds(options.measured().toMillis()))
                        .timeUnit(TimeUnit.SECONDS)
                        .shouldFailOnError(true)
                        .verbosity(VerboseMode.SILENT);
        double rate = new Runner(fork.build()).runSingle().getPrimaryResult().getScore();
        double seconds = options.measured().toMillis() / 1e3;
        long calls = Math.round(rate * seconds);
        return new Result(
                target.toString(), "get", options.keys(), calls, seconds, rate, 0, 0, 0, 0);
    }
}
