/// The checks of `concord doctor`.
package concord.cli.doctor;
