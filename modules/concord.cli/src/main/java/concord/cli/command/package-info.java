/// Describes and runs a command that calls a server: its options, connection and errors.
package concord.cli.command;
