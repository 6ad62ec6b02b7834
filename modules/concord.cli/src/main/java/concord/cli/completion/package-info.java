/// Shell completion for `concord`.
package concord.cli.completion;
