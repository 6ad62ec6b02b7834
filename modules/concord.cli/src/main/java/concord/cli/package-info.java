/// The entry point, which assembles the commands of the subpackages.
package concord.cli;
