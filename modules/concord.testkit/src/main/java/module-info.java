import org.jspecify.annotations.NullMarked;

/// Tools for testing Concord and programs that use it.
///
/// - **Contract tests** to extend when implementing an engine or a store.
/// - **Fault injection:** [concord.testkit.TestCluster] runs in-process members with a
///   [concord.testkit.FaultyNetwork] and clock skew. [concord.testkit.ProcessCluster] runs real
///   processes to kill and stop. [concord.testkit.ManualClock] controls time.
///   [concord.testkit.ServerProcess] runs one process.
/// - **Consistency checks:** [concord.testkit.History] records client calls and
///   [concord.testkit.Histories] checks them. [concord.testkit.WatchLog] and
///   [concord.testkit.WatchCheck] do the same for watches. [concord.testkit.Linearizability] checks
///   any sequential model.
/// - **Documentation tests:** [concord.testkit.ShellExample] and [concord.testkit.JavaExample] run
///   the examples of a page.
///
/// Ordinary application tests do not need this module: `Concord.inMemory()` opens a store in one
/// line.
@NullMarked
module concord.testkit {
    requires transitive concord.core; // the stores and engines under test
    requires java.net.http; // polls server processes for readiness and leadership
    requires transitive org.junit.jupiter.api; // contracts are JUnit classes, open to extension
    requires static org.jspecify; // null contracts, checked at compile time only

    exports concord.testkit;

    opens concord.testkit to
            org.junit.platform.commons; // calls the tests of a contract, which are not public
}
