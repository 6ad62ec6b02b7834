package concord.core.command;

import concord.core.ConcordException;
import concord.core.request.Permit;
import java.nio.ByteBuffer;

/// The bytes that precede the command in a [Command.Permitted].
final class PermitCodec {

    static final byte PERMITTED = 23;

    private static final byte ANONYMOUS = 0;
    private static final byte OF_TOKEN = 1;
    private static final byte OF_ATTRIBUTES = 2;

    private PermitCodec() {}

    static int length(Permit permit) {
        Sink sink = Sink.counting();
        write(sink, permit);
        return sink.length();
    }

    static void write(Sink sink, Permit permit) {
        sink.putByte(PERMITTED);
        switch (permit) {
            case Permit.Anonymous anonymous -> sink.putByte(ANONYMOUS);
            case Permit.OfToken(String id, long digest) -> {
                sink.putByte(OF_TOKEN);
                Bytes.write(sink, id);
                sink.putLong(digest);
            }
            case Permit.OfAttributes(long digest) -> {
                sink.putByte(OF_ATTRIBUTES);
                sink.putLong(digest);
            }
        }
    }

    /// Reads what follows the tag.
    static Permit read(ByteBuffer source) {
        byte kind = source.get();
        Permit permit =
                switch (kind) {
                    case ANONYMOUS -> Permit.ANONYMOUS;
                    case OF_TOKEN -> new Permit.OfToken(Bytes.readText(source), source.getLong());
                    case OF_ATTRIBUTES -> new Permit.OfAttributes(source.getLong());
                    default -> throw new ConcordException.Damaged("unknown kind of permit " + kind);
                };
        if (source.hasRemaining() && source.get(source.position()) == PERMITTED) {
            throw new ConcordException.Damaged("a command has two permits");
        }
        return permit;
    }
}
