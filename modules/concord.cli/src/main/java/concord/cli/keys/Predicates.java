package concord.cli.keys;

import concord.cli.shell.UsageException;
import concord.core.Comparison;
import concord.core.ConcordException;
import concord.core.Predicate;
import concord.core.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses predicates such as `/age >= 30`, `/role in ["admin","editor"]` and `/email exists`, or
/// their JSON form.
final class Predicates {

    private static final Pattern FORM =
            Pattern.compile(
                    "\\s*(\\S*?)\\s*([<>=!]+|\\s(?:in|exists|starts-with|contains)(?=\\s|$))"
                            + "\\s*(.*?)\\s*",
                    Pattern.DOTALL);

    /// Matches the boolean operators of SQL and programming languages.
    private static final Pattern JOINED =
            Pattern.compile(
                    ".*(\\s(and|or)\\s|&&|\\|\\|).*", Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

    private static final String QUOTES = "'\"\u201c\u201d\u201e\u2018\u2019";

    private Predicates() {}

    /// Returns the conjunction of the predicates, if there are any.
    static Optional<Predicate> all(List<String> texts) {
        return texts.stream().map(Predicates::parse).reduce(Predicate::and);
    }

    /// Parses a predicate.
    ///
    /// @throws UsageException if it is malformed
    static Predicate parse(String text) {
        if (text.stripLeading().startsWith("{")) {
            return Predicate.parse(text);
        }
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw wrong(text);
        }
        String pointer = parts.group(1);
        String operator = parts.group(2).strip();
        String operand = parts.group(3);
        if (operator.equals("exists") != operand.isEmpty()) {
            throw wrong(text);
        }
        return switch (operator) {
            case "exists" -> Predicate.exists(pointer);
            case "in" -> Predicate.in(pointer, list(text, operand));
            case "starts-with" -> Predicate.startsWith(pointer, plain(text, operand));
            case "contains" -> Predicate.contains(pointer, operand(text, operand));
            default ->
                    Predicate.field(
                            pointer,
                            Comparison.ofSign(operator.equals("==") ? "=" : operator)
                                    .orElseThrow(() -> wrong(text)),
                            operand(text, operand));
        };
    }

    /// Parses an operand: JSON, a single-quoted string or a bare string. Text that looks like an
    /// expression is rejected: as a string it would equal nothing, and `!=` would match everything.
    private static Value operand(String text, String operand) {
        Optional<Value> json = json(operand);
        if (json.isPresent()) {
            return json.get();
        }
        if (operand.length() > 1
                && operand.startsWith("'")
                && operand.indexOf('\'', 1) == operand.length() - 1) {
            return Value.of(operand.substring(1, operand.length() - 1));
        }
        if (QUOTES.indexOf(operand.charAt(0)) >= 0) {
            throw new UsageException(
                    "'"
                            + text
                            + "' has an incorrectly quoted string; write it as \"done\" or 'done',"
                            + " with straight quotes");
        }
        if (JOINED.matcher(operand).matches()) {
            throw new UsageException(
                    "'"
                            + text
                            + "' is more than one comparison; repeat the option for each (all must"
                            + " match), or use the JSON form of a query's 'where'. Quote a string"
                            + " that contains such words: '/title = \"this and that\"'");
        }
        return Value.of(operand);
    }

    private static UsageException wrong(String text) {
        return new UsageException(
                "'"
                        + text
                        + "' is not a predicate; it must look like '/age >= 30', '/email exists',"
                        + " '/role in [\"admin\",\"editor\"]', '/name starts-with A', '/tags"
                        + " contains red', or the JSON form of a query's 'where'");
    }

    /// Parses a value as JSON, falling back to an unquoted string.
    static Value value(String text) {
        return json(text).orElseGet(() -> Value.of(text));
    }

    private static Optional<Value> json(String text) {
        try {
            return Optional.of(Value.json(text));
        } catch (ConcordException.InvalidRequest e) {
            return Optional.empty();
        }
    }

    private static String plain(String text, String operand) {
        Value value = operand(text, operand);
        return value.json().isTextual() ? value.as(String.class) : operand;
    }

    private static List<Value> list(String text, String operand) {
        var tree = value(operand).json();
        if (!tree.isArray()) {
            throw wrong(text);
        }
        List<Value> values = new ArrayList<>();
        tree.forEach(each -> values.add(Value.json(each)));
        return values;
    }
}
