/// The `concord audit` commands. They read the trail's files directly, so the member need not be
/// running.
package concord.cli.audit;
