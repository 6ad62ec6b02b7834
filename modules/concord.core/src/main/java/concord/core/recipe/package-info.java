/// Coordination between the instances of an application, on any [concord.core.Store].
///
/// | To | Use |
/// |---|---|
/// | let one caller at a time work | [Lock], or the reentrant [FencedLock] |
/// | keep one instance in charge | [Election] |
/// | give each part of some work to one instance | [Partitions] |
/// | admit many readers or one writer | [ReadWriteLock] |
/// | limit how many callers work at once | [Semaphore] |
/// | make instances wait for each other | [Barrier] |
/// | limit or count calls | [RateLimiter], [Counter] |
/// | keep keys for as long as a process lives | [KeptLease] |
/// | follow settings that change | [LiveConfig] |
/// | list and break locks | [Claim] |
///
/// **All instances must use the same cluster.** Standalone members share nothing, so each of them
/// gets every lock. A holder can lose its lock while it works; [Lock] shows what to do about that.
///
/// @since 0.1.0
package concord.core.recipe;
