package concord.spring.config;

import concord.spring.config.ConfigState.Objection;
import concord.spring.config.ConfigState.Stage;
import concord.spring.config.Copies.Mode;
import concord.spring.config.Copies.NoCopy;
import concord.spring.config.Copies.Subject;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.function.SingletonSupplier;

/// Tries properties against what will bind them at the next start, without touching any bean.
///
/// A failure that the last properties have too does not count, since a trial cannot be exactly like
/// the real start.
final class ConfigTrial {

    private final Beans beans;
    private final Readers readers;
    private final Map<String, List<Placeholder>> placeholders = new ConcurrentHashMap<>();
    private final SingletonSupplier<LockSettings> locks;

    /// @param election the name of the application's election, with its placeholders
    ConfigTrial(Beans beans, Readers readers, String election) {
        this.beans = beans;
        this.readers = readers;
        this.locks = SingletonSupplier.of(() -> new LockSettings(beans, election));
    }

    /// Fails the creation of a bean before Spring does, whose message would quote the value.
    void requireFit(String bean, ConfigSource applied) {
        for (Placeholder it : placeholders(bean)) {
            Set<String> keys = applied.keysBehind(it.text());
            Optional<String> problem =
                    keys.isEmpty() ? Optional.empty() : it.problem(beans.factory);
            if (problem.isPresent()) {
                throw new ConfigRefusal(problem.get(), keys);
            }
        }
    }

    private List<Placeholder> placeholders(String bean) {
        return placeholders.computeIfAbsent(bean, it -> Placeholder.of(it, beans));
    }

    /// Says why a change of some keys would fail the next start, or break a lock.
    Optional<Objection> objection(
            ConfigSource last, ConfigSource next, Set<String> keys, Mode mode) {
        Optional<String> fault =
                keys.stream().map(next.parsed.faults::get).filter(Objects::nonNull).findFirst();
        Set<String> changed = next.changesSince(last);
        if (fault.isPresent() || changed.isEmpty()) {
            return fault.map(it -> new Objection(it, Stage.TRIAL));
        }
        Stage stage = Stage.TRIAL;
        try {
            Set<String> affected = next.withDependents(changed);
            if (LogLevels.areAmong(affected)) {
                LogLevels.of(Binder.get(next.environment()));
            }
            locks.obtain().check(last, next);
            List<String> all = beans.names();
            all.forEach(it -> checkPlaceholders(it, last, next));
            var subject =
                    new Subject(
                            beans,
                            readers,
                            all.stream().filter(it -> binds(it, affected)).toList(),
                            affected);
            for (String bean : subject.copied()) {
                stage =
                        mode == Mode.BEFORE_START || beans.standsAlone(bean)
                                ? Stage.TRIAL
                                : Stage.REFRESH;
                if (!create(bean, subject, last, next, mode)) {
                    bindBlank(bean, subject, next, mode);
                }
            }
            return Optional.empty();
        } catch (RuntimeException | Error e) {
            return Optional.of(new Objection(ConfigRefusal.reason(e), stage));
        }
    }

    private void checkPlaceholders(String bean, ConfigSource last, ConfigSource next) {
        for (Placeholder it : placeholders(bean)) {
            if (!next.resolve(it.text()).equals(last.resolve(it.text()))) {
                Optional<String> problem = problem(bean, it, next);
                if (problem.isPresent() && !problem.equals(problem(bean, it, last))) {
                    throw new ConfigRefusal(problem.get(), Set.of());
                }
            }
        }
    }

    private Optional<String> problem(String bean, Placeholder placeholder, ConfigSource with) {
        try (var context =
                new TrialContext(
                        new Subject(beans, readers, Set.of(), Set.of()), with, Mode.BOUND)) {
            return readers.as(
                    bean, () -> placeholder.problem(context.getDefaultListableBeanFactory()));
        }
    }

    private boolean binds(String bean, Set<String> properties) {
        return beans.prefix(bean)
                .map(Names::parse)
                .filter(prefix ->
                        properties.stream()
                                .anyMatch(it ->
                                        prefix.isAncestorOf(Names.parse(it))
                                                || readers.hasRead(bean, it)))
                .isPresent();
    }

    /// Creates a copy of a bean with the next properties, and throws if they make that fail.
    ///
    /// @return false if it fails for another reason
    static boolean create(
            String bean, Subject subject, ConfigSource last, ConfigSource next, Mode mode) {
        RuntimeException failure = failure(bean, subject, next, mode);
        if (failure != null
                && ConfigRefusal.cause(failure, NoCopy.class) == null
                && !reasons(failure(bean, subject, last, mode)).containsAll(reasons(failure))) {
            throw failure;
        }
        return failure == null;
    }

    private static @Nullable RuntimeException failure(
            String bean, Subject subject, ConfigSource with, Mode mode) {
        try (var context = new TrialContext(subject, with, mode)) {
            context.getBean(bean);
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    private static List<String> reasons(@Nullable RuntimeException failure) {
        return failure == null ? List.of() : List.of(ConfigRefusal.reason(failure).split(", ", -1));
    }

    /// A blank instance lacks the bean's defaults, so only a fault of a new value itself counts.
    private void bindBlank(String bean, Subject subject, ConfigSource next, Mode mode) {
        if (beans.isBoundByConstructor(bean)
                || Modifier.isAbstract(beans.type(bean).getModifiers())) {
            return;
        }
        try (var context = new TrialContext(subject, next, mode)) {
            context.bindBlank(bean);
        } catch (RuntimeException e) {
            boolean isOfValue =
                    ConfigRefusal.cause(e, ConversionException.class) != null
                            || ConfigRefusal.cause(e, BindValidationException.class) != null
                            || (beans.isResource(bean)
                                    && ConfigRefusal.cause(e, IllegalArgumentException.class)
                                            != null);
            var faulty = ConfigRefusal.properties(e);
            if (isOfValue
                    && subject.changed().stream()
                            .anyMatch(it ->
                                    next.raw(it) != null && faulty.contains(Names.parse(it)))) {
                throw e;
            }
        }
    }
}
