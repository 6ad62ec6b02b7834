/// `concord cert`: a small certificate authority.
package concord.cli.cert;
