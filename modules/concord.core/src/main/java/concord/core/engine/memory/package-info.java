/// The engine of an in-memory store: one member, with no log and no disk.
package concord.core.engine.memory;
