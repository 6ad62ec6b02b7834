package concord.core;

import java.util.List;

/// The result of a [CountedRange].
///
/// @param entries the entries, up to the range's limit
/// @param count the number of keys in the range, regardless of the limit
/// @param revision the newest revision at the time of the read, even if a past one was read
public record CountedPage(List<Entry> entries, long count, long revision) implements Result {

    /// Keeps a copy of the list.
    public CountedPage {
        entries = List.copyOf(entries);
    }
}
