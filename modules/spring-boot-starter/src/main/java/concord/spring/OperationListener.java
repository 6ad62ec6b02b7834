package concord.spring;

import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationObserver;
import java.util.Optional;

/// An observer that by default hears every operation, and ignores events.
interface OperationListener extends Observer, OperationObserver {

    @Override
    default void on(Event event) {}

    @Override
    default Optional<OperationObserver> operations() {
        return Optional.of(this);
    }

    @Override
    default boolean hears(OperationKind kind) {
        return true;
    }
}
