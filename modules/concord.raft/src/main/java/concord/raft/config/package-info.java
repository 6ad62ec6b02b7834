/// The engine's settings and their validation.
package concord.raft.config;
