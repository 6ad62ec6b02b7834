/// The commands and replies of the state machine, and their encoding in the log.
package concord.core.command;
