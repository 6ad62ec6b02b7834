/// Logging that never makes a member wait.
package concord.core.log;
