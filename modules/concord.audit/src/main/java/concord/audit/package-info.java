/// The audit trail. [concord.audit.AuditObserver] puts each operation into the
/// [concord.audit.AuditQueue]. The [concord.audit.AuditWriter] thread formats it with
/// [concord.audit.LineWriter] and appends it through [concord.audit.Journal].
/// [concord.audit.TailRepair] recovers after a crash, and [concord.audit.FileTrail] reads the
/// files.
package concord.audit;
