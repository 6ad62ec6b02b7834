/// `concord bench`.
package concord.cli.bench;
