package concord.core.machine;

import concord.core.command.Command;
import concord.core.property.Choices;
import concord.core.property.RandomCommands;
import concord.core.request.Ticket;
import java.util.ArrayList;
import java.util.List;

/// Generates the writes of a few sessions, which arrive twice, late, early or never.
final class RandomSessions {

    private final Choices choose;
    private final RandomCommands commands;
    private final List<Command.Numbered> sent = new ArrayList<>();
    private long sessions;
    private long numbers;

    RandomSessions(Choices choose, RandomCommands commands) {
        this.choose = choose;
        this.commands = commands;
    }

    Command next() {
        if (sessions == 0 || choose.oneIn(12)) {
            return new Command.OpenSession(++sessions, choose.oneOf(0L, sessions - 1));
        }
        if (sent.isEmpty() || choose.oneIn(2)) {
            do {
                sent.addFirst(new Command.Numbered(ticket(), change()));
            } while (choose.oneIn(5));
            return sent.getFirst();
        }
        Command.Numbered again = sent.get(choose.below(Math.min(6, sent.size())));
        Ticket old = again.ticket();
        return choose.oneIn(4) // its predecessor has been answered meanwhile
                ? new Command.Numbered(
                        new Ticket(old.session(), old.lane(), old.number(), false), again.command())
                : again;
    }

    private Command change() {
        Command next = commands.next();
        return next instanceof Command.Transact(var txn, _) && txn.onlyReads() ? change() : next;
    }

    private Ticket ticket() {
        numbers++;
        return sent.isEmpty() || choose.oneIn(2)
                ? new Ticket(
                        Math.max(1, sessions - choose.below(2)), choose.below(2), numbers, false)
                : sent.getFirst().ticket().next();
    }
}
