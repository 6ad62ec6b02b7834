package concord.web;

import static concord.web.RequestResolver.TIMEOUT;

import concord.core.Concord;
import concord.core.Store;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.json.EntryJson;
import concord.json.TxnFields;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Route;
import java.util.List;

/// Transactions.
final class TxnRoutes {

    private final RequestResolver resolver;

    TxnRoutes(Concord concord) {
        this.resolver = new RequestResolver(concord);
    }

    List<Route> routes() {
        return List.of(Route.post("/txn", this::txn, TIMEOUT));
    }

    private Answer txn(Exchange exchange) {
        Txn txn = TxnFields.read(resolver.json(exchange, TxnFields.FORM));
        Store store = resolver.store(exchange);
        TxnResult result;
        if (txn.onlyReads()) {
            result = exchange.read(() -> store.txn(txn), TxnResult::bytes);
        } else {
            result = store.txn(txn);
            exchange.holdWritten(result.bytes());
        }
        return Answer.ok(
                result.bytes(), data -> TxnFields.write(data, txn, result, EntryJson::served));
    }
}
