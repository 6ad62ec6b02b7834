package concord.proto;

import concord.core.Change;
import concord.core.Entry;
import concord.proto.v1.Event;
import java.util.Optional;

/// Watch events.
public final class Changes {

    private Changes() {}

    /// A change as a message.
    public static Event message(Change change, boolean omitPrevious) {
        var event = Event.newBuilder().setType(message(change.type()));
        event.setKey(Entries.bytes(change.key()));
        change.entry().map(Entries::message).ifPresent(event::setEntry);
        Optional<Entry> previous = omitPrevious ? Optional.empty() : change.previous();
        previous.map(Entries::message).ifPresent(event::setPrevious);
        return event.build();
    }

    /// The change that a message has.
    public static Change change(Event event) {
        return new Change(
                type(event.getType()).orElseThrow(() -> Unknown.answer("a change")),
                Entries.key(event.getKey()),
                Entries.entry(event.hasEntry(), event.getEntry()),
                Entries.entry(event.hasPrevious(), event.getPrevious()));
    }

    /// The type of an event as a message.
    public static Event.Type message(Change.Type type) {
        return switch (type) {
            case PUT -> Event.Type.TYPE_PUT;
            case DELETE -> Event.Type.TYPE_DELETE;
            case EXPIRE -> Event.Type.TYPE_EXPIRE;
        };
    }

    /// Converts a type from protobuf; empty if it is unknown.
    public static Optional<Change.Type> type(Event.Type type) {
        return switch (type) {
            case TYPE_PUT -> Optional.of(Change.Type.PUT);
            case TYPE_DELETE -> Optional.of(Change.Type.DELETE);
            case TYPE_EXPIRE -> Optional.of(Change.Type.EXPIRE);
            case TYPE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
    }
}
