package concord.web;

import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Key;
import concord.core.Outcome;
import concord.core.Value;
import concord.json.ConditionFields;
import concord.web.http.Exchange;
import concord.web.http.Failure;
import io.helidon.http.HeaderNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Parses and checks request conditions. A write has at most one, in its body, query or headers.
final class Conditions {

    private static final String WEAK = "W/";

    private Conditions() {}

    /// Returns the condition in the query of a request without a JSON body.
    ///
    /// @throws ConcordException.InvalidRequest if there is more than one
    static Condition of(Exchange exchange) {
        var query = exchange.query();
        return ConditionFields.single(
                query.text(ConditionFields.EXPECTED).map(Conditions::json),
                query.number(ConditionFields.MOD_REVISION),
                query.number(ConditionFields.VERSION),
                query.text(ConditionFields.WHERE),
                query.flag(ConditionFields.ABSENT),
                query.flag(ConditionFields.PRESENT));
    }

    private static Value json(String text) {
        try {
            return Value.json(text);
        } catch (ConcordException.InvalidRequest e) {
            throw new ConcordException.InvalidRequest(
                    "expected is '" + text + "', which is not JSON; a string must be quoted");
        }
    }

    /// Returns the precondition in the headers (RFC 9110 §13): `If-Match` with one ETag or `*`, or
    /// `If-None-Match: *`.
    ///
    /// @throws concord.web.http.FailureException with `CONDITION_FAILED` for a weak ETag, which
    ///   asserts only semantic equivalence
    static Condition ofHeaders(Exchange exchange) {
        List<Condition> found = new ArrayList<>(1);
        exchange.header(HeaderNames.IF_MATCH)
                .ifPresent(tag ->
                        found.add(
                                tag.equals("*")
                                        ? Condition.PRESENT
                                        : Condition.modRevision(revision(tag))));
        exchange.header(HeaderNames.IF_NONE_MATCH)
                .ifPresent(tag -> {
                    if (!tag.equals("*")) {
                        throw new ConcordException.InvalidRequest(
                                "If-None-Match of a write is '" + tag + "'; it must be *");
                    }
                    found.add(Condition.ABSENT);
                });
        return ConditionFields.single(found);
    }

    private static long revision(String tag) {
        if (tag.startsWith(WEAK)) {
            throw Failure.preconditionFailed(
                            HeaderNames.IF_MATCH.defaultCase()
                                    + " is the weak ETag "
                                    + tag
                                    + ", which never matches; nothing was changed. Remove the "
                                    + WEAK
                                    + " if a proxy added it")
                    .exception();
        }
        try {
            if (tag.length() > 2 && tag.startsWith("\"") && tag.endsWith("\"")) {
                return Long.parseLong(tag.substring(1, tag.length() - 1));
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new ConcordException.InvalidRequest(
                HeaderNames.IF_MATCH.defaultCase()
                        + " is '"
                        + tag
                        + "'; it must be * or the ETag of a GET, such as \"12\"");
    }

    /// Returns the request's single condition, from either source.
    static Condition only(Condition named, Condition header) {
        if (named.equals(Condition.ALWAYS)) {
            return header;
        }
        if (!header.equals(Condition.ALWAYS)) {
            throw ConditionFields.several();
        }
        return named;
    }

    /// Throws the error for a write that had no effect.
    ///
    /// @param fromHeader the header precondition, which fails with its own status
    static void check(Outcome outcome, Key key, Condition fromHeader) {
        boolean header = !fromHeader.equals(Condition.ALWAYS);
        switch (outcome) {
            case DONE -> {}
            case NOT_FOUND -> {
                String message =
                        "there is no key '" + key + "', but the write requires it to exist";
                throw (header ? Failure.preconditionFailed(message) : Failure.notFound(message))
                        .exception();
            }
            case CONDITION_FAILED -> {
                String message =
                        "the condition does not hold for key '" + key + "'; nothing was changed";
                if (header) {
                    throw Failure.preconditionFailed(message).exception();
                }
                throw new ConcordException.ConditionFailed(message);
            }
        }
    }

    /// Rejects a read whose `If-Match` does not include this ETag.
    ///
    /// @throws concord.web.http.FailureException with `CONDITION_FAILED`
    static void requireMatch(Exchange exchange, String etag) {
        Optional<String> tags = exchange.header(HeaderNames.IF_MATCH);
        if (tags.isPresent() && !names(tags.get(), etag::equals)) {
            throw Failure.preconditionFailed(
                            "the ETag is " + etag + ", but If-Match is " + tags.get())
                    .exception();
        }
    }

    /// Whether `If-None-Match` includes the ETag. The comparison is weak, because a proxy may have
    /// weakened the tag.
    static boolean isKnown(Exchange exchange, String etag) {
        return exchange.header(HeaderNames.IF_NONE_MATCH)
                .map(tags -> names(tags, tag -> tag.equals(etag) || tag.equals(WEAK + etag)))
                .orElse(false);
    }

    private static boolean names(String tags, Predicate<String> etag) {
        return tags.equals("*") || Arrays.stream(tags.split("\\s*,\\s*", -1)).anyMatch(etag);
    }
}
