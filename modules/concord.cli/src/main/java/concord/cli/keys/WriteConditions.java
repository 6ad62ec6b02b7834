package concord.cli.keys;

import concord.cli.command.Call;
import concord.cli.command.Command;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Key;
import concord.core.Outcome;
import java.util.List;

/// The options that make a write conditional. At most one may be given.
final class WriteConditions {

    private static final String ABSENT = "--if-absent";
    private static final String PRESENT = "--if-present";
    private static final String VALUE = "--if-value";
    private static final String REVISION = "--if-revision";
    private static final String VERSION = "--if-version";
    private static final String WHERE = "--if-where";
    private static final List<String> ALL =
            List.of(ABSENT, PRESENT, VALUE, REVISION, VERSION, WHERE);

    private WriteConditions() {}

    /// Adds the conditions that apply to an existing key.
    static Command on(Command command) {
        return command.flag(PRESENT, "Only if the key exists.")
                .option(VALUE, "VALUE", "Only if the key has this value: JSON, or else a string.")
                .option(REVISION, "N", "Only if the key was last modified at this revision.")
                .option(VERSION, "N", "Only if the key has this version (number of writes).")
                .option(
                        WHERE,
                        "PREDICATE",
                        "Only if the value matches this predicate, such as '/version < 2'.");
    }

    /// Adds all conditions.
    static Command onPut(Command command) {
        return on(command.flag(ABSENT, "Only if the key does not exist."));
    }

    /// Whether a condition is given.
    static boolean isGiven(Call call) {
        return ALL.stream().anyMatch(call::flag);
    }

    /// Parses the given condition.
    static Condition of(Call call) {
        call.atMostOneOf(ALL.toArray(String[]::new));
        if (call.flag(ABSENT)) {
            return Condition.ABSENT;
        }
        if (call.flag(PRESENT)) {
            return Condition.PRESENT;
        }
        if (call.flag(REVISION)) {
            return Condition.modRevision(call.number(REVISION).orElseThrow());
        }
        if (call.flag(VERSION)) {
            return Condition.version(call.number(VERSION).orElseThrow());
        }
        return call.option(VALUE)
                .map(text -> Condition.value(Predicates.value(text)))
                .or(() ->
                        call.option(WHERE).map(text -> new Condition.Where(Predicates.parse(text))))
                .orElse(Condition.ALWAYS);
    }

    /// Throws if a write had no effect.
    static void check(Outcome outcome, Key key) {
        switch (outcome) {
            case DONE -> {}
            case NOT_FOUND ->
                    throw new ConcordException.NotFound(
                            "there is no key '"
                                    + key
                                    + "', but the write requires it to exist; nothing was changed");
            case CONDITION_FAILED ->
                    throw new ConcordException.ConditionFailed(
                            "the condition does not hold for key '"
                                    + key
                                    + "'; nothing was changed");
        }
    }
}
