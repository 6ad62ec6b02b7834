/// The local member's backups: their directory, their schedule and restores.
package concord.core.backup;
