package concord.core.machine;

import concord.core.ConcordException;
import concord.core.Query;
import concord.core.command.Command;
import concord.core.query.KeyPattern;
import concord.fuzz.Inputs;
import concord.fuzz.Target;
import concord.re2j.Pattern;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;

/// Patterns and queries with predicates. A pattern's program is no larger than was computed before
/// compiling it. A query equals its parsed JSON, and finds the same with and without an index.
public final class QueryTarget implements Target {

    private final Exercise plain = Exercise.after(4);
    private final Exercise indexed = Exercise.after(5);

    @Override
    public List<byte[]> seeds() {
        return List.of(
                Inputs.chosen(0, Inputs.utf8(Inputs.QUERY.pattern().orElseThrow())),
                Inputs.chosen(0, Inputs.utf8("((\\w?){10}){2,}(?P<n>[^[:alpha:](]|\\x{28}){,3}?")),
                Inputs.chosen(1, Inputs.utf8(Inputs.QUERY.toJson())),
                Inputs.chosen(
                        1,
                        Inputs.utf8(
                                """
                                {"range":{"from":"a","to":"z"},"order":"desc","keys_only":true,
                                 "where":{"field":"/tags","op":">=","value":7.0e0},"contains":"/"}
                                """)));
    }

    @Override
    public void accept(byte[] input) {
        String text = new String(Inputs.rest(input), StandardCharsets.UTF_8);
        boolean isPattern = Inputs.way(input, 2) == 0;
        Query query;
        try {
            query = isPattern ? Query.all().pattern(text) : Query.parse(text);
            query.pattern().ifPresent(KeyPattern::of);
            var _ = Exercise.encoded(new Command.DeleteWhere(query));
        } catch (ConcordException.InvalidRequest | ConcordException.InvalidKey refused) {
            return;
        }
        if (isPattern) {
            Target.require(
                    Pattern.compile(text).programSize() <= KeyPattern.size(text),
                    "the computed size bounds the program");
        }
        Target.require(query.equals(Query.parse(query.toJson())), "a query equals its JSON");
        Target.require(count(plain, query) == count(indexed, query), "an index changes no result");
    }

    private static long count(Exercise exercise, Query query) {
        try (View view = exercise.machine.view(OptionalLong.empty())) {
            return view.count(query);
        }
    }
}
