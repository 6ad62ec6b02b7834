/// The snapshot format: tagged sections in checksummed frames.
package concord.core.snapshot;
