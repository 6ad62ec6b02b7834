package concord.simulation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;

/// The JVMs of a run, which share its jobs.
record Workers(List<WorkerProcess> all) implements AutoCloseable {

    /// Begins numbered jobs in their order, as long as a condition holds, and waits for them.
    void run(long jobs, BooleanSupplier goesOn, ObjLongConsumer<WorkerProcess> job) {
        AtomicLong begun = new AtomicLong();
        all.stream()
                .map(worker ->
                        CompletableFuture.runAsync(
                                () -> {
                                    long next;
                                    while (goesOn.getAsBoolean()
                                            && (next = begun.getAndIncrement()) < jobs) {
                                        job.accept(worker, next);
                                    }
                                },
                                Thread.ofPlatform()::start))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        all.forEach(WorkerProcess::close);
    }
}
