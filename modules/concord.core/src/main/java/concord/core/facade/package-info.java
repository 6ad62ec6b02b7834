/// The public API on top of a handler, local or remote.
package concord.core.facade;
