/// The Java client for Concord servers. Start with [concord.client.Client].
package concord.client;
