/// The commands for tokens and roles.
package concord.cli.access;
