/// Reports operations to metrics, traces and the audit trail, alike for every protocol.
package concord.core.observe;
