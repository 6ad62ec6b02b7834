/// The commands for backups.
package concord.cli.backup;
