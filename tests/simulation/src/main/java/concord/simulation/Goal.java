package concord.simulation;

import java.util.List;
import java.util.stream.Stream;

/// Something that a long run must reach.
public sealed interface Goal permits RareState, Bound {

    static List<Goal> all() {
        return Stream.<Goal>concat(Stream.of(RareState.values()), Stream.of(Bound.values()))
                .toList();
    }
}
