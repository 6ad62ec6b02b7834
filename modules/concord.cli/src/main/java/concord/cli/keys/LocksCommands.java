package concord.cli.keys;

import com.fasterxml.jackson.core.JsonGenerator;
import concord.cli.command.Call;
import concord.cli.command.Command;
import concord.cli.command.Run;
import concord.cli.shell.Answer;
import concord.cli.shell.ExitCode;
import concord.cli.shell.Table;
import concord.cli.shell.UsageException;
import concord.core.ConcordException;
import concord.core.recipe.Claim;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// `locks list` and `revoke`.
public final class LocksCommands {

    private static final String PREFIX = "PREFIX";
    private static final String NAME = "NAME";
    private static final String TOKEN = "--fencing-token";

    private LocksCommands() {}

    /// Returns the `locks` subcommands.
    public static List<Command> all() {
        return List.of(
                Command.ofServer("list", "Lists the holders and waiters, in order.")
                        .optionalParameter(PREFIX, "Only the names that begin with this.")
                        .reads()
                        .example("concord locks list")
                        .runs(LocksCommands::list),
                Command.ofServer("revoke", "Breaks a lock, or makes a leader step down.")
                        .parameter(NAME, "Name of the lock, election or partition.")
                        .option(TOKEN, "NUMBER", "The holder or waiter. Default: the only holder.")
                        .note("The holder may go on working until it notices.")
                        .example("concord locks revoke nightly-report")
                        .runs(LocksCommands::revoke));
    }

    private static int list(Call call) throws IOException {
        List<String> unreadable = new ArrayList<>();
        List<Claim> claims =
                Claim.list(
                        call.store(), call.optionalParameter(PREFIX).orElse(""), unreadable::add);
        Table table = Table.of("NAME", "KIND", "STATE", "CLIENT", "SINCE", "FENCING TOKEN");
        for (Claim claim : claims) {
            table.row(
                    claim.name(),
                    claim.kind(),
                    state(claim) + (claim.neverExpires() ? ", never expires" : ""),
                    claim.holder().isEmpty() ? "-" : claim.holder(),
                    claim.since().map(it -> "" + it.truncatedTo(ChronoUnit.SECONDS)).orElse("-"),
                    claim.token());
        }
        call.answer()
                .tell(
                        table,
                        json -> {
                            Answer.objects(json, "locks", claims, LocksCommands::fields);
                            json.writeFieldName("unreadable");
                            json.writeArray(
                                    unreadable.toArray(String[]::new), 0, unreadable.size());
                        });
        if (!unreadable.isEmpty()) {
            call.shell().terminal().complain("locks may be missing: " + refusal(unreadable));
        }
        return ExitCode.OK;
    }

    private static String refusal(List<String> unreadable) {
        return "the token may not read all keys under " + String.join(", ", unreadable);
    }

    private static String state(Claim claim) {
        if (claim.ahead() == 0) {
            return switch (claim.kind()) {
                case ELECTION -> "leads";
                case PARTITION -> "owns";
                default -> "holds";
            };
        }
        return claim.kind() == Claim.Kind.SEMAPHORE
                ? "position " + (claim.ahead() + 1)
                : "waits behind " + claim.ahead();
    }

    private static void fields(JsonGenerator json, Claim claim) throws IOException {
        json.writeStringField("name", claim.name());
        json.writeStringField("kind", claim.kind().toString());
        json.writeStringField("client", claim.holder());
        json.writeNumberField("ahead", claim.ahead());
        if (claim.since().isPresent()) {
            json.writeStringField("since", claim.since().get().toString());
        }
        json.writeNumberField("fencing_token", claim.token());
        json.writeBooleanField("never_expires", claim.neverExpires());
    }

    private static int revoke(Call call) throws IOException {
        String name = call.parameter(NAME);
        OptionalLong token = call.number(TOKEN);
        List<String> unreadable = new ArrayList<>();
        List<Claim> named = Claim.list(call.store(), name, unreadable::add);
        List<Claim> meant =
                named.stream()
                        .filter(it -> it.name().equals(name))
                        .filter(it ->
                                token.isPresent()
                                        ? it.token() == token.getAsLong()
                                        : it.ahead() == 0 || it.kind() == Claim.Kind.SEMAPHORE)
                        .toList();
        List<Long> tokens = meant.stream().map(Claim::token).distinct().toList();
        if (tokens.size() > 1) {
            throw new UsageException(
                    "'%s' has several holders; choose one of %s with %s"
                            .formatted(name, tokens, TOKEN));
        }
        // Keys that one batch created, as in an import, share a create revision and so all look
        // like holders. They may be ordinary data, so they are deleted only with that fencing
        // token.
        if (meant.size() > 1 && token.isEmpty()) {
            throw new UsageException(
                    "'%s' is held by %d keys that were written together, such as '%s'; to delete them all, add %s %d"
                            .formatted(
                                    name,
                                    meant.size(),
                                    Table.clean(meant.getFirst().entry().key().toString()),
                                    TOKEN,
                                    tokens.getFirst()));
        }
        if (meant.isEmpty() && !unreadable.isEmpty()) {
            throw new ConcordException.Forbidden(
                    "cannot tell whether '" + name + "' has such a holder: " + refusal(unreadable));
        }
        if (meant.isEmpty()) {
            refuseGroup(name, named);
        }
        int revoked = 0;
        try {
            for (Claim claim : meant) {
                revoked += claim.revoke(call.store()) ? 1 : 0;
            }
        } catch (ConcordException e) {
            throw revoked == 0
                    ? e
                    : Run.afterWrites(revoked + " of " + meant.size() + " keys were revoked", e);
        }
        if (revoked == 0) {
            throw new ConcordException.NotFound(
                    "'" + name + "' has no such holder now; 'concord locks list' shows them");
        }
        Claim claim = meant.getFirst();
        String from = claim.holder().isEmpty() ? "" : " from " + Table.clean(claim.holder());
        call.answer().tell("revoked " + name + from, json -> fields(json, claim));
        return ExitCode.OK;
    }

    private static void refuseGroup(String name, List<Claim> named) {
        for (Claim claim : named) {
            if (claim.kind() == Claim.Kind.PARTITION && claim.name().startsWith(name + "/")) {
                throw new UsageException(
                        "'%s' is a group of partitions; name one of them, such as '%s'"
                                .formatted(name, Table.clean(claim.name())));
            }
        }
    }
}
