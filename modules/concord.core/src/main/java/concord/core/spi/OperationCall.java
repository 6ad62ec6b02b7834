package concord.core.spi;

import concord.core.Consistency;
import java.util.Optional;

/// Describes an operation and its caller at the start of the operation.
///
/// @param kind the operation
/// @param consistency the consistency level; empty unless it is a read
/// @param subject the target of the operation
/// @param arrival the origin of the call
/// @param token the id of the caller's token; empty for the embedding application and when
///   `auth.enabled` is off
public record OperationCall(
        OperationKind kind,
        Optional<Consistency> consistency,
        Subject subject,
        Arrival arrival,
        Optional<String> token) {}
