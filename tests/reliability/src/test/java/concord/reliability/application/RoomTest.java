package concord.reliability.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RoomTest {
    private final List<String> violations = new ArrayList<>();
    private final Room room = new Room(2, violations::add);

    @Test
    void sharedHoldersFitUpToTheSeats() {
        room.enter(OptionalLong.empty());
        room.enter(OptionalLong.empty());
        assertEquals(List.of(), violations);
        room.enter(OptionalLong.empty());
        assertEquals(List.of("too many holders"), violations);
    }

    @Test
    void aHolderWithATokenMustBeAlone() {
        room.enter(OptionalLong.empty());
        room.enter(OptionalLong.of(1));
        assertEquals(List.of("too many holders"), violations);
    }

    @Test
    void tokensMustGrow() {
        room.enter(OptionalLong.of(1)).run();
        room.enter(OptionalLong.of(2)).run();
        room.enter(OptionalLong.of(2)).run();
        assertEquals(List.of("token 2 follows 2"), violations);
    }
}
