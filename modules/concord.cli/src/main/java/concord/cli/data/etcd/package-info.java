/// Copies the keys and leases of a running etcd into a store, and follows its changes.
package concord.cli.data.etcd;
