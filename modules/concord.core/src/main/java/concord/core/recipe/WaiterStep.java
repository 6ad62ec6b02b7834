package concord.core.recipe;

import concord.core.hold.QueueCopy.Turn;

/// What a thread that has a place in a queue does next. [#of] decides, without a lock, a clock or a
/// request, and [Waiters] carries the step out.
enum WaiterStep {
    /// Hold the lock: fewer places precede this one than the queue has permits.
    ACQUIRE,

    /// Join the queue again at its end, because the place's key is gone.
    REJOIN,

    /// Leave the queue, because the time to wait is over.
    GIVE_UP,

    /// List the queue once, beside the shared copy, and accept that answer.
    LIST_ONCE,

    /// Update the shared copy, or wait for the thread that does, and then decide again.
    AWAIT_UPDATE;

    /// Decides on the next step.
    ///
    /// A waiter gives up only after it has seen a place that blocks it. A waiter whose time is over
    /// before that, as with a timeout of zero, must still get a free lock. It lists the queue
    /// itself, because the thread that updates the copy may be waiting for a change.
    ///
    /// @param turn what the shared copy of the queue says about the place
    /// @param isOver whether the time to wait is over
    /// @param wasBlocked whether an earlier copy has shown the place as blocked
    static WaiterStep of(Turn turn, boolean isOver, boolean wasBlocked) {
        return switch (turn) {
            case GRANTED -> ACQUIRE;
            case LOST -> REJOIN;
            case BLOCKED -> isOver ? GIVE_UP : AWAIT_UPDATE;
            case UNKNOWN -> !isOver ? AWAIT_UPDATE : wasBlocked ? GIVE_UP : LIST_ONCE;
        };
    }
}
