/// Reads settings from options, variables and `concord.yaml`.
package concord.cli.config;
