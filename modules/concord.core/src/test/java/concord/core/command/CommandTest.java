package concord.core.command;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Delete;
import concord.core.Get;
import concord.core.Key;
import concord.core.Put;
import concord.core.Query;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.Value;
import concord.core.value.TokenHash;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The commands that a full store accepts.
class CommandTest {

    private static final Key KEY = Key.of("key");
    private static final Put PUT = Put.of(KEY, Value.of(1));
    private static final Delete DELETE = Delete.of(KEY);

    static List<Command> makingRoom() {
        return List.of(
                new Command.Write(DELETE),
                new Command.Write(Touch.of(KEY, Duration.ofSeconds(1))),
                new Command.Transact(Txn.of(DELETE, Get.of(KEY))),
                new Command.DeleteWhere(Query.withPrefix("a")),
                new Command.Tick(7),
                new Command.KeepAlive(1),
                new Command.Revoke(1),
                new RestoreCommand.Abort(1));
    }

    static List<Command> adding() {
        return List.of(
                new Command.Write(PUT),
                new Command.Transact(Txn.of(DELETE, PUT)),
                new Command.Transact(Txn.of(DELETE).otherwise(PUT)),
                new Command.Grant(1_000),
                new RestoreCommand.Begin(1, 1));
    }

    @ParameterizedTest
    @MethodSource("makingRoom")
    void removalsAndRenewalsAddNoData(Command command) {
        assertFalse(command.addsData());
    }

    @ParameterizedTest
    @MethodSource("adding")
    void commandsThatSetOrCreateAddData(Command command) {
        assertTrue(command.addsData());
    }

    @Test
    void theFirstTokenIsMadeWhateverRoomThereIs() {
        TokenHash hash = TokenHash.of("secret");
        assertFalse(new AccessCommand.CreateToken("a", hash, List.of("admin"), 0, true).addsData());
        assertTrue(new AccessCommand.CreateToken("a", hash, List.of("admin"), 0, false).addsData());
    }
}
