/// File operations: durable syncs and owner-only permissions.
package concord.core.file;
