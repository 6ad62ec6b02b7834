/// The deterministic state machine: its state, its interpreters and its snapshots.
package concord.core.machine;
