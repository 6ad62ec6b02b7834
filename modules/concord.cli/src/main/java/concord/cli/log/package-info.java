/// The server's log, as text or JSON lines.
package concord.cli.log;
