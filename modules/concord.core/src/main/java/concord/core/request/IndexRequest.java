package concord.core.request;

import concord.core.Entry;
import concord.core.Index;
import concord.core.Value;
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import concord.core.value.Utf8;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Requests about indexes.
public sealed interface IndexRequest<R> extends Request<R> {

    /// Makes an index.
    record Create(Index index) implements IndexRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.INDEX_CREATE;
        }

        @Override
        public Subject subject() {
            return Subject.named(index.name());
        }
    }

    /// Drops an index.
    record Drop(String name) implements IndexRequest<Changed> {

        /// Checks the name, which a remote client would send with a `?` for a broken character.
        public Drop {
            Utf8.of("name of the index", name);
        }

        @Override
        public OperationKind kind() {
            return OperationKind.INDEX_DROP;
        }

        @Override
        public Subject subject() {
            return Subject.named(name);
        }
    }

    /// Describes an index.
    record Get(String name) implements IndexRequest<Optional<Index>> {
        @Override
        public OperationKind kind() {
            return OperationKind.INDEX_GET;
        }

        @Override
        public Subject subject() {
            return Subject.named(name);
        }
    }

    /// Describes all indexes.
    record ListAll() implements IndexRequest<List<Index>> {
        @Override
        public OperationKind kind() {
            return OperationKind.INDEX_LIST;
        }
    }

    /// Reads the entries whose indexed field is from one value to another.
    ///
    /// @param revision as of which; the newest when it is empty
    record LookUp(String name, Value from, Value to, OptionalLong revision)
            implements IndexRequest<Stream<Entry>>, Streamed {
        @Override
        public OperationKind kind() {
            return OperationKind.INDEX_LOOKUP;
        }

        @Override
        public Subject subject() {
            return Subject.named(name);
        }
    }
}
