/// `concord import` and `concord export`, and their file formats.
package concord.cli.data;
