/// The streams of a command and how it talks: exit codes, tables, JSON and progress.
package concord.cli.shell;
