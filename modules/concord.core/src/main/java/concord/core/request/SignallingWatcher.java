package concord.core.request;

import concord.core.Watcher;

/// A local watcher that reports when it is worth polling, so that one thread can serve many.
public interface SignallingWatcher extends Watcher {

    /// Sets the listener that runs when, after an empty poll, there may be changes or the watcher
    /// is closed. It must not block.
    void onReady(Runnable listener);
}
