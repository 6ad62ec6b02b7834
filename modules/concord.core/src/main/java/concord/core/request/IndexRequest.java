package concord.core.request;

import concord.core.Entry;
import concord.core.Index;
import concord.core.Value;
import concord.core.value.Utf8;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Requests about indexes.
public sealed interface IndexRequest<R> extends Request<R> {

    /// Makes an index.
    record Create(Index index) implements IndexRequest<Changed> {}

    /// Drops an index.
    record Drop(String name) implements IndexRequest<Changed> {

        /// Checks the name, which a remote client would send with a `?` for a broken character.
        public Drop {
            Utf8.of("name of the index", name);
        }
    }

    /// Describes an index.
    record Get(String name) implements IndexRequest<Optional<Index>> {}

    /// Describes all indexes.
    record ListAll() implements IndexRequest<List<Index>> {}

    /// Reads the entries whose indexed field is from one value to another.
    ///
    /// @param revision as of which; the newest when it is empty
    record LookUp(String name, Value from, Value to, OptionalLong revision)
            implements IndexRequest<Stream<Entry>>, Streamed {}
}
