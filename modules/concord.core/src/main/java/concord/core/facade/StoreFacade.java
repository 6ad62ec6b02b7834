package concord.core.facade;

import concord.core.AsyncStore;
import concord.core.Changes;
import concord.core.Consistency;
import concord.core.Delete;
import concord.core.Deleted;
import concord.core.Entry;
import concord.core.Indexes;
import concord.core.Key;
import concord.core.Leases;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Page;
import concord.core.Plan;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Result;
import concord.core.Store;
import concord.core.Touch;
import concord.core.Touched;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.Written;
import concord.core.request.Context;
import concord.core.request.FencedWriter;
import concord.core.request.Handler;
import concord.core.request.KeyRequest;
import concord.core.request.MemberRequest;
import concord.core.request.Request;
import concord.core.spi.StoreMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.stream.Stream;

/// [Store] on top of a handler.
///
/// @param handler answers the requests
/// @param context their options
public record StoreFacade(Handler handler, Context context) implements Store {

    /// Sends a request with the options of this view.
    public <R> R ask(Request<R> request) {
        return handler.handle(request, context);
    }

    @Override
    public <R extends Mutation.Effect> R apply(Mutation<R> mutation) {
        return ask(new KeyRequest.Write<>(mutation));
    }

    @Override
    public Written put(Put request) {
        return apply(request);
    }

    @Override
    public Deleted delete(Delete request) {
        return apply(request);
    }

    @Override
    public Touched touch(Touch request) {
        return apply(request);
    }

    @Override
    public Optional<Entry> get(Key key) {
        return handler.read(key, context);
    }

    @Override
    public Optional<Entry> get(Key key, long revision) {
        return ask(new KeyRequest.ReadAt(key, revision));
    }

    @Override
    public Map<Key, Entry> getAll(Collection<Key> keys) {
        return ask(new KeyRequest.ReadAll(List.copyOf(keys)));
    }

    @Override
    public List<Result> bulk(List<? extends Operation> operations) {
        return ask(new KeyRequest.ExecuteAll(List.copyOf(operations)));
    }

    @Override
    public TxnResult txn(Txn txn) {
        var request = new KeyRequest.Execute(txn);
        return FencedWriter.CURRENT.isBound()
                ? FencedWriter.CURRENT.get().write(txn, () -> ask(request))
                : ask(request);
    }

    @Override
    public Page list(Range range) {
        return ask(new KeyRequest.ListRange(range));
    }

    @Override
    public Stream<Entry> stream(Range range) {
        return ask(new KeyRequest.StreamRange(range));
    }

    @Override
    public long count(Range range) {
        return ask(new KeyRequest.CountRange(range));
    }

    @Override
    public Page query(Query query) {
        return ask(new KeyRequest.Find(query));
    }

    @Override
    public Stream<Entry> stream(Query query) {
        return ask(new KeyRequest.StreamFound(query));
    }

    @Override
    public long count(Query query) {
        return ask(new KeyRequest.CountFound(query));
    }

    @Override
    public long deleteWhere(Query query) {
        return ask(new KeyRequest.DeleteFound(query)).count();
    }

    @Override
    public Plan explain(Query query) {
        return ask(new KeyRequest.Explain(query));
    }

    @Override
    public Indexes indexes() {
        return new IndexesFacade(handler, context);
    }

    @Override
    public Leases leases() {
        return new LeasesFacade(handler, context);
    }

    @Override
    public Watcher watch(Watch watch) {
        return ask(new KeyRequest.Follow(watch));
    }

    @Override
    public Flow.Publisher<Changes> publisher(Watch watch) {
        return new WatchPublisher(() -> watch(watch));
    }

    @Override
    public long compact(long revision) {
        return ask(new KeyRequest.Compact(revision)).oldest();
    }

    @Override
    public Instant now() {
        return ask(new MemberRequest.GetTime());
    }

    @Override
    public Duration clockGap() {
        return ask(new MemberRequest.GetClockGap());
    }

    @Override
    public Optional<StoreMemory> memory() {
        return ask(new MemberRequest.GetMemory());
    }

    @Override
    public Store reading(Consistency consistency) {
        return new StoreFacade(handler, context.reading(consistency));
    }

    @Override
    public Store timeout(Duration timeout) {
        return new StoreFacade(handler, context.timeout(timeout));
    }

    @Override
    public AsyncStore async() {
        return new AsyncStoreFacade(handler, context);
    }
}
