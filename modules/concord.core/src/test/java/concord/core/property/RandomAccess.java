package concord.core.property;

import concord.core.Key;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.auth.Token;
import concord.core.command.AccessCommand;
import concord.core.command.Command;
import concord.core.value.TokenHash;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Generates commands on few tokens and roles, so that they collide.
public final class RandomAccess {

    private static final int SECRETS = 6;
    private static final List<String> OWN = List.of("a", "a.", "Admin", "a".repeat(63));

    private final Choices choose;

    /// Commands that a source of randomness chooses.
    public RandomAccess(RandomGenerator random) {
        this.choose = new Choices(random);
    }

    /// One of each that leaves something behind.
    public static List<Command> each() {
        return List.of(
                new AccessCommand.PutRole(
                        new AccessRole(
                                "a",
                                List.of(
                                        Grant.onPrefix("a/", Permission.READ, Permission.WRITE),
                                        Grant.onAll(Permission.READ)))),
                new AccessCommand.CreateToken(
                        "one", TokenHash.of("0"), List.of("a", "viewer"), 0, false),
                new AccessCommand.CreateToken(
                        "other", TokenHash.of("1"), List.of("admin"), 3_600_000, false));
    }

    /// So many commands.
    public List<Command> list(int count) {
        return Stream.generate(this::next).limit(count).toList();
    }

    public Command next() {
        TokenHash hash = TokenHash.of("" + choose.below(SECRETS));
        return switch (choose.below(7)) {
            case 0, 1, 2 ->
                    new AccessCommand.CreateToken(
                            choose.name(Token.NAME_MAX_BYTES),
                            hash,
                            Stream.generate(this::role)
                                    .limit(choose.oneOf(1, 2))
                                    .distinct()
                                    .toList(),
                            choose.oneIn(2) ? 0 : choose.ttlMillis(),
                            choose.oneIn(4));
            case 3 -> new AccessCommand.RevokeToken(hash.id());
            case 4 -> new AccessCommand.DropRole(role());
            default -> {
                int grants = choose.oneIn(20) ? AccessRole.GRANTS_MAX : choose.oneOf(1, 2);
                yield new AccessCommand.PutRole(
                        new AccessRole(
                                choose.oneOf(OWN),
                                Stream.generate(this::grant).limit(grants).toList()));
            }
        };
    }

    private String role() {
        return choose.oneIn(3) ? choose.oneOf(AccessRole.BUILT_IN).name() : choose.oneOf(OWN);
    }

    private Grant grant() {
        return Grant.onPrefix(
                choose.oneIn(3) ? "" : choose.name(Key.MAX_BYTES),
                choose.oneOf(Permission.values()),
                choose.oneOf(Permission.values()));
    }
}
