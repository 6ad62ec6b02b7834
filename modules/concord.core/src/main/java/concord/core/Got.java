package concord.core;

import java.util.Optional;

/// The result of a [Get].
///
/// @param entry the entry, or empty if the key is absent
public record Got(Optional<Entry> entry) implements Result {}
