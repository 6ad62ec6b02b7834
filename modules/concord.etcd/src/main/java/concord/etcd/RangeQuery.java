package concord.etcd;

import concord.core.Consistency;
import concord.core.CountedPage;
import concord.core.Entry;
import concord.core.Range;
import concord.core.Txn;
import concord.etcd.pb.RangeRequest;
import concord.etcd.pb.RangeResponse;
import concord.etcd.pb.ResponseHeader;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;

/// A range request. The store reads by key; other orders and the revision filters are applied here.
record RangeQuery(RangeRequest request) {

    Consistency level() {
        return request.getSerializable() ? Consistency.EVENTUAL : Consistency.STRONG;
    }

    /// The entries to read from the store.
    Range range(Compaction compaction) {
        EtcdError.INVALID_SORT.throwIf(
                request.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
                        || request.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED);
        Range range =
                compaction.at(
                        Keys.range(request.getKey(), request.getRangeEnd()),
                        request.getRevision(),
                        level());
        if (request.getCountOnly()) {
            return range.limit(1).withoutValues();
        }
        if (request.getKeysOnly() && request.getSortTarget() != RangeRequest.SortTarget.VALUE) {
            range = range.withoutValues();
        }
        return isByKeyAlone() ? (isDescending() ? range.reversed() : range).limit(limit()) : range;
    }

    private boolean isByKeyAlone() {
        return request.getSortTarget() == RangeRequest.SortTarget.KEY
                && (request.getMinModRevision()
                                | request.getMaxModRevision()
                                | request.getMinCreateRevision()
                                | request.getMaxCreateRevision())
                        == 0;
    }

    private boolean isDescending() {
        return request.getSortOrder() == RangeRequest.SortOrder.DESCEND;
    }

    private int limit() {
        return request.getLimit() <= 0
                ? Integer.MAX_VALUE
                : Math.clamp(request.getLimit(), 1, Integer.MAX_VALUE);
    }

    /// @param reserve receives the size of the entries before they are copied
    RangeResponse response(ResponseHeader header, CountedPage page, LongConsumer reserve) {
        var response = RangeResponse.newBuilder().setHeader(header).setCount(page.count());
        if (request.getCountOnly()) {
            return response.build();
        }
        List<Entry> entries = page.entries();
        long matching = page.count();
        if (!isByKeyAlone()) {
            entries =
                    entries.stream()
                            .filter(this::matches)
                            .sorted(isDescending() ? order().reversed() : order())
                            .toList();
            matching = entries.size();
            entries = entries.subList(0, Math.min(entries.size(), limit()));
        }
        long bytes = 0;
        for (Entry entry : entries) {
            bytes += Txn.resultBytes(entry);
        }
        reserve.accept(bytes);
        entries.forEach(it ->
                response.addKvs(
                        request.getKeysOnly() ? Keys.metadata(it).build() : Keys.message(it)));
        return response.setMore(matching > entries.size()).build();
    }

    private boolean matches(Entry entry) {
        return isWithin(
                        entry.modRevision(),
                        request.getMinModRevision(),
                        request.getMaxModRevision())
                && isWithin(
                        entry.createRevision(),
                        request.getMinCreateRevision(),
                        request.getMaxCreateRevision());
    }

    private static boolean isWithin(long revision, long min, long max) {
        return revision >= min && (max == 0 || revision <= max);
    }

    private Comparator<Entry> order() {
        return switch (request.getSortTarget()) {
            case KEY, UNRECOGNIZED -> Comparator.comparing(Entry::key);
            case VERSION -> Comparator.comparingLong(Entry::version);
            case CREATE -> Comparator.comparingLong(Entry::createRevision);
            case MOD -> Comparator.comparingLong(Entry::modRevision);
            case VALUE -> Comparator.comparing(it -> it.value().bytes(), Arrays::compareUnsigned);
        };
    }
}
