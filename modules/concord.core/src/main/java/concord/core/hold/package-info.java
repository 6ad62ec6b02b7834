/// The kernel of all coordination, which the recipes use for their own process and the servers for
/// their callers. [concord.core.hold.Layout] finds the holders, a [concord.core.hold.Mirror]
/// follows keys, and a [concord.core.hold.Supervisor] runs work under a hold.
package concord.core.hold;
