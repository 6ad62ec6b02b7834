/// Requests as values, and the interface of their handlers.
package concord.core.request;
