/// The commands for keys, ranges, transactions, watches, leases, locks and indexes.
package concord.cli.keys;
