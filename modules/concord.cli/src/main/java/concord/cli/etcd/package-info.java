/// `concord etcd`: starts a member from etcd's flags, variables or configuration file.
package concord.cli.etcd;
