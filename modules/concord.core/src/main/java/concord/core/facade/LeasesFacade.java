package concord.core.facade;

import concord.core.Key;
import concord.core.Lease;
import concord.core.Leases;
import concord.core.Store;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.request.LeaseRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Leases on top of a handler.
public record LeasesFacade(Handler handler, Context context) implements Leases {

    /// Returns the handler of the member or the client behind a store. That works through an
    /// application's wrapper too, which hands out the leases of the store that it wraps.
    public static Optional<Handler> handlerBehind(Store store) {
        return store.leases() instanceof LeasesFacade own
                ? Optional.of(own.handler)
                : Optional.empty();
    }

    @Override
    public Lease grant(Duration ttl) {
        return handler.handle(new LeaseRequest.Grant(ttl), context);
    }

    @Override
    public Lease grant(long id, Duration ttl) {
        return handler.handle(new LeaseRequest.GrantChosen(id, ttl), context);
    }

    @Override
    public Lease keepAlive(long id) {
        return handler.handle(new LeaseRequest.KeepAlive(id), context);
    }

    @Override
    public void revoke(long id) {
        handler.handle(new LeaseRequest.Revoke(id), context);
    }

    @Override
    public Optional<Lease> get(long id) {
        return handler.handle(new LeaseRequest.Get(id), context);
    }

    @Override
    public List<Key> keys(long id) {
        return handler.handle(new LeaseRequest.Keys(id), context);
    }

    @Override
    public List<Lease> list() {
        return handler.handle(new LeaseRequest.ListAll(), context);
    }
}
