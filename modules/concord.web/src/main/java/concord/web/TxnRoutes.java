package concord.web;

import concord.core.Concord;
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

    private final Stores stores;

    TxnRoutes(Concord concord) {
        this.stores = new Stores(concord);
    }

    List<Route> routes() {
        return List.of(Route.post("/txn", this::txn, Stores.TIMEOUT));
    }

    private Answer txn(Exchange exchange) {
        Txn txn = TxnFields.read(stores.json(exchange, TxnFields.FORM));
        TxnResult result = stores.of(exchange).txn(txn);
        if (txn.onlyReads()) {
            exchange.hold(result.bytes());
        } else {
            exchange.holdAnyway(result.bytes()); // it is done, and has to be answered
        }
        return Answer.ok(
                result.bytes(), data -> TxnFields.write(data, txn, result, EntryJson::served));
    }
}
