/// Measures heap usage, so that exhaustion is reported before the JVM fails.
package concord.raft.heap;
