package concord.spring;

import static java.lang.System.Logger.Level.WARNING;

import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Put;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.Claim;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/// The deployment to which an instance belongs: `concord.scope`, or else the application's name
/// with its active profiles. An election or a group of partitions serves only the scope that has
/// used it first, so that `staging` cannot take the work of `prod`.
///
/// The keys of the holders do not have the scope in their names. If they had, instances whose
/// profiles differ, as during a rolling update, would not exclude each other. Instead a key under
/// `scopes/` records it, and an instance of another scope is refused.
final class Scope {

    static final String PROPERTY = "concord.scope";

    private static final System.Logger LOG = System.getLogger("concord");

    private final Store store;
    private final String name;
    private final boolean isGiven;
    private final BooleanSupplier isShared;

    /// @param isShared whether other applications can reach the store
    Scope(Store store, ApplicationContext context, BooleanSupplier isShared) {
        String given = context.getEnvironment().getProperty(PROPERTY, "").strip();
        this.store = store;
        this.isGiven = !given.isEmpty();
        this.name = isGiven ? given : applicationWithProfiles(context, "");
        this.isShared = isShared;
    }

    /// Returns a text such as `shop,prod`. An application without a name is known by its main
    /// class.
    ///
    /// @param unknown stands for an application that has neither
    static String applicationWithProfiles(ApplicationContext context, String unknown) {
        String name = context.getEnvironment().getProperty("spring.application.name", "");
        String application =
                !name.isBlank()
                        ? name
                        : Stream.of(context.getBeanDefinitionNames())
                                .filter(it ->
                                        context.findAnnotationOnBean(
                                                        it, EnableAutoConfiguration.class, false)
                                                != null)
                                .flatMap(it -> Stream.ofNullable(context.getType(it, false)))
                                .map(it -> ClassUtils.getUserClass(it).getName())
                                .findFirst()
                                .orElse(unknown);
        return Stream.concat(
                        Stream.of(application),
                        Stream.of(context.getEnvironment().getActiveProfiles()).sorted())
                .collect(Collectors.joining(","));
    }

    /// Claims an election. Applications that give it the same name mean to share it, so only their
    /// profiles must agree.
    ///
    /// @throws ConcordException.ConditionFailed if it belongs to another scope
    void claimElection(String role) {
        claim(
                Claim.Kind.ELECTION.prefix() + role,
                "the election '" + role + "'",
                "set concord.leader.role to another name",
                theirs -> !isGiven && profiles(theirs).equals(profiles(name)));
    }

    private static String profiles(String scope) {
        return scope.substring((scope + ",").indexOf(','));
    }

    /// Claims a group of partitions.
    ///
    /// @throws ConcordException.ConditionFailed if it belongs to another scope
    void claimGroup(String group) {
        claim(
                Claim.Kind.PARTITION.prefix() + group,
                "the group of partitions '" + group + "'",
                "give @WhileOwner another group, which may have a placeholder",
                _ -> false);
    }

    private void claim(String path, String what, String renaming, Predicate<String> isAlike) {
        if (!isShared.getAsBoolean()) {
            return;
        }
        Key key = Key.of("scopes/" + path);
        try {
            String theirs = recordOrRead(key);
            if (!theirs.equals(name) && !isAlike.test(theirs)) {
                throw new ConcordException.ConditionFailed(
                        ("%s belongs to '%s', and this instance of '%s' would take its work. To keep"
                                        + " them apart, %s. To share it, set %s=%s. If '%s' no longer"
                                        + " runs, delete the key '%s'")
                                .formatted(
                                        what, theirs, name, renaming, PROPERTY, theirs, theirs,
                                        key));
            }
        } catch (ConcordException.Forbidden e) {
            LOG.log(
                    WARNING,
                    "Only the grants of the access tokens keep other applications and profiles out of %s. To have that checked, grant read and write on '%s'."
                            .formatted(what, key));
        }
    }

    private String recordOrRead(Key key) {
        while (true) {
            Optional<Entry> recorded = store.reading(Consistency.STRONG).get(key);
            if (recorded.isPresent()) {
                Value value = recorded.get().value();
                return (value.isJson() ? value.json().asText() : value.rawText().orElse(""))
                        .strip();
            } else if (store.put(Put.of(key, Value.of(name)).when(Condition.ABSENT)).done()) {
                return name;
            }
        }
    }
}
