package concord.simulation.kernel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Wakes the threads that wait for a monitor. The JDK does that from a real thread, at a moment
/// that no seed decides.
final class Monitors {

    private final List<Task> waiting = new ArrayList<>();
    private final List<Thread> successors = new ArrayList<>();

    Monitors() {
        Internals.initialize();
    }

    void afterStep(Task task) {
        while (Internals.isBlocked(task.twin) && waitsForCollector(task)) {
            resumeUnseen(task);
        }
        if (!task.isAtMonitor && Internals.isAtMonitor(task.twin)) {
            task.isAtMonitor = true;
            waiting.add(task);
        }
    }

    /// The threads that process references share a few monitors with the program.
    private static boolean waitsForCollector(Task task) {
        String type = task.twin.getStackTrace()[0].getClassName();
        return type.contains(".ref.") || type.contains("Cleaner");
    }

    /// Such a wait must leave no trace, so the step goes on.
    private void resumeUnseen(Task task) {
        while (!Internals.isSuccessor(task.twin)) {
            Thread.onSpinWait();
        }
        Internals.takeSuccessors().stream()
                .filter(it -> !it.equals(task.twin))
                .forEach(successors::add);
        List<Runnable> resume = new ArrayList<>();
        task.interceptor = resume::add;
        Internals.unblock(task.twin);
        task.interceptor = null;
        resume.forEach(Runnable::run);
    }

    void wakeSuccessors() {
        for (int i = waiting.size() - 1; i >= 0; i--) {
            Task task = waiting.get(i);
            if (Internals.isSuccessor(task.twin)) {
                successors.addAll(Internals.takeSuccessors());
            }
            if (!task.process.isAlive() || !Internals.isAtMonitor(task.twin)) {
                task.isAtMonitor = false;
                waiting.remove(i);
            }
        }
        if (!successors.isEmpty()) {
            successors.sort(Comparator.comparingLong(Thread::threadId));
            successors.forEach(Internals::unblock);
            successors.clear();
        }
    }
}
