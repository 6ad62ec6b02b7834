package concord.core.audit;

import java.util.Optional;
import java.util.SortedMap;

/// Statistics on the retained part of an audit trail.
///
/// @param files the number of files
/// @param bytes their total size
/// @param lines the number of lines
/// @param oldest the timestamp of the oldest line
/// @param newest the timestamp of the newest line
/// @param operations the line count per operation
/// @param results the line count per result
public record AuditStatistics(
        int files,
        long bytes,
        long lines,
        Optional<String> oldest,
        Optional<String> newest,
        SortedMap<String, Long> operations,
        SortedMap<String, Long> results) {}
