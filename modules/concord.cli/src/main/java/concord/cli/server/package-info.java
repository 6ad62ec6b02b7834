/// `concord start` and `concord console`, and the life of a server process.
package concord.cli.server;
