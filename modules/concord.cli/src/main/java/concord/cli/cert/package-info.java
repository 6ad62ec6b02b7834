/// `concord cert`: certificates for development.
package concord.cli.cert;
