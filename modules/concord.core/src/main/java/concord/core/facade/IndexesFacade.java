package concord.core.facade;

import concord.core.Entry;
import concord.core.Index;
import concord.core.Indexes;
import concord.core.Value;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.request.IndexRequest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Indexes on top of a handler.
record IndexesFacade(Handler handler, Context context) implements Indexes {

    @Override
    public void create(Index index) {
        handler.handle(new IndexRequest.Create(index), context);
    }

    @Override
    public boolean drop(String name) {
        return handler.handle(new IndexRequest.Drop(name), context).any();
    }

    @Override
    public Optional<Index> get(String name) {
        return handler.handle(new IndexRequest.Get(name), context);
    }

    @Override
    public List<Index> list() {
        return handler.handle(new IndexRequest.ListAll(), context);
    }

    @Override
    public Stream<Entry> stream(String name, Value from, Value to) {
        return handler.handle(
                new IndexRequest.LookUp(name, from, to, OptionalLong.empty()), context);
    }

    @Override
    public Stream<Entry> stream(String name, Value from, Value to, long revision) {
        return handler.handle(
                new IndexRequest.LookUp(name, from, to, OptionalLong.of(revision)), context);
    }
}
