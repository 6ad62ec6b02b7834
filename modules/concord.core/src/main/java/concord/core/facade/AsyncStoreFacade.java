package concord.core.facade;

import concord.core.AsyncStore;
import concord.core.Delete;
import concord.core.Deleted;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Mutation;
import concord.core.Put;
import concord.core.Touch;
import concord.core.Touched;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Written;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.request.KeyRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The asynchronous store over a handler of requests.
record AsyncStoreFacade(Handler handler, Context context) implements AsyncStore {

    @Override
    public <R extends Mutation.Effect> CompletableFuture<R> apply(Mutation<R> mutation) {
        return handler.begin(new KeyRequest.Write<>(mutation), context);
    }

    @Override
    public CompletableFuture<Written> put(Put request) {
        return apply(request);
    }

    @Override
    public CompletableFuture<Optional<Entry>> get(Key key) {
        return handler.begin(new KeyRequest.Read(key), context);
    }

    @Override
    public CompletableFuture<Deleted> delete(Delete request) {
        return apply(request);
    }

    @Override
    public CompletableFuture<Touched> touch(Touch request) {
        return apply(request);
    }

    @Override
    public CompletableFuture<TxnResult> txn(Txn txn) {
        return handler.begin(new KeyRequest.Execute(txn), context);
    }
}
