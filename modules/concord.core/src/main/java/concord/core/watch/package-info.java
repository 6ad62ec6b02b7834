/// Watches: cursors into the history, and the dispatcher that wakes them.
package concord.core.watch;
