/// Handles requests locally: checks limits, proposes writes and reads the state.
package concord.core.store;
