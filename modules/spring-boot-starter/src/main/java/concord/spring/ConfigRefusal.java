package concord.spring;

import concord.core.recipe.ConfigValues.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.core.NestedExceptionUtils;

/// Says why imported properties cannot be used. It has no cause and quotes no value, since a value
/// may be a secret.
final class ConfigRefusal extends RuntimeException {

    static final String SKIP = "concord.config.skip";
    private static final long serialVersionUID = 1;

    private final String reason;

    /// @param keys the keys that fail the start, if the application is starting
    ConfigRefusal(String reason, List<Named> keys) {
        super("The imported configuration is refused: " + reason + ". " + wayOut(keys));
        this.reason = reason;
    }

    /// The name of a value in [#SKIP]. It lacks the prefix, which may contain a comma.
    static String id(Named key) {
        return key.name() + "@" + key.revision();
    }

    static String wayOut(List<Named> keys) {
        var named = keys.stream().map(it -> it.key() + " (revision " + it.revision() + ")");
        String ids = String.join(",", keys.stream().map(ConfigRefusal::id).toList());
        return "Correct %s in the store. If no instance is running, start with --%s=%s to leave that out until then."
                .formatted(String.join(" or ", named.toList()), SKIP, ids);
    }

    static <T> @Nullable T cause(@Nullable Throwable e, Class<T> type) {
        return e == null || type.isInstance(e) ? type.cast(e) : cause(e.getCause(), type);
    }

    /// Describes any failure without its message.
    static String reason(Throwable e) {
        String thrown = NestedExceptionUtils.getMostSpecificCause(e).getClass().getSimpleName();
        ConfigRefusal refusal = cause(e, ConfigRefusal.class);
        BindException bind = cause(e, BindException.class);
        if (refusal != null) {
            return refusal.reason;
        } else if (bind != null) {
            return bind.getName() + " does not fit " + bind.getTarget().getType() + ": " + thrown;
        }
        BeanCreationException bean = cause(e, BeanCreationException.class);
        return (bean == null ? "a refresh" : "the bean " + bean.getBeanName()) + " threw " + thrown;
    }
}
