package concord.system.parity;

import java.util.List;
import java.util.Optional;

/// An operation that every interface supports.
sealed interface Step {

    /// Puts a JSON value.
    ///
    /// @param ttl in seconds
    record Put(String key, String json, Optional<Long> ttl, When when) implements Step {}

    record Get(String key, Optional<Long> revision) implements Step {}

    record Delete(String key, When when) implements Step {}

    record Touch(String key, long ttl) implements Step {}

    record BulkPut(List<String> keys, String json) implements Step {}

    record BulkGet(List<String> keys) implements Step {}

    record BulkDelete(List<String> keys) implements Step {}

    record BulkTouch(List<String> keys, long ttl) implements Step {}

    /// Puts one key or another, depending on whether a third is there, and reads it.
    record Txn(String tested, boolean present, String put, String otherwise, String json)
            implements Step {}

    record Listing(String prefix, long limit, boolean isDescending, Optional<Long> revision)
            implements Step {}

    record Count(String prefix) implements Step {}

    record Search(String query) implements Step {}

    record SearchCount(String query) implements Step {}

    record SearchDelete(String query) implements Step {}

    record Explain(String query) implements Step {}

    record CreateIndex(String name, String pointer, boolean unique) implements Step {}

    record DropIndex(String name) implements Step {}

    record Lookup(String name, String json) implements Step {}

    record Grant(long ttl) implements Step {}

    record PutLeased(String key, long lease) implements Step {}

    record KeepAlive(long lease) implements Step {}

    record Revoke(long lease) implements Step {}

    record LeaseKeys(long lease) implements Step {}

    /// A condition of a write.
    sealed interface When {

        record Always() implements When {}

        record Present(boolean present) implements When {}

        record Revision(long revision) implements When {}

        record Version(long version) implements When {}

        record Holds(String json) implements When {}

        /// A field of the value is less than a number.
        record Less(String pointer, long number) implements When {}
    }
}
