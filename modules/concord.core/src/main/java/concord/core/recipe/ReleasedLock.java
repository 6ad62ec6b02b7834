package concord.core.recipe;

/// The signature that programs compiled against 0.1.0 link to. It makes the compiler add a bridge
/// method to [Lock].
interface ReleasedLock {

    java.util.concurrent.locks.Lock forThreads();
}
