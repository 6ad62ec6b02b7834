/// The commands for members, and recovery after a lost majority.
package concord.cli.cluster;
