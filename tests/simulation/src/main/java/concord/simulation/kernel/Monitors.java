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
        if (!task.isAtMonitor && Internals.isAtMonitor(task.twin)) {
            task.isAtMonitor = true;
            waiting.add(task);
        }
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
