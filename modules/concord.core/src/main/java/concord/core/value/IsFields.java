package concord.core.value;

import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads `locked` or `isLocked` into a private field `isLocked`, which is also how Kotlin compiles
/// such a property. Jackson writes `isLocked()` as `locked`, and would find no field of that name.
final class IsFields extends JacksonAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable String findImplicitPropertyName(AnnotatedMember member) {
        String name = property(member);
        return name == null ? super.findImplicitPropertyName(member) : name;
    }

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(Annotated member) {
        return property(member) == null
                ? super.findPropertyAliases(member)
                : List.of(PropertyName.construct(member.getName()));
    }

    /// Returns the name that such a field is written with, and null for any other member.
    private static @Nullable String property(Annotated member) {
        if (!(member instanceof AnnotatedField field)
                || !field.getName().matches("is\\p{Lu}\\P{Lu}.*")
                || field.isPublic()
                || field.isTransient()
                || field.getDeclaringClass().isRecord()
                || Stream.of(field.getAnnotated().getAnnotations())
                        .anyMatch(
                                it -> it.annotationType().getName().startsWith("com.fasterxml."))) {
            return null;
        }
        String rest = field.getName().substring("is".length());
        String name = rest.substring(0, 1).toLowerCase(Locale.ROOT) + rest.substring(1);
        Class<?> owner = field.getDeclaringClass();
        List<String> methods = Stream.of(owner.getMethods()).map(it -> it.getName()).toList();
        boolean isTaken =
                methods.contains("getIs" + rest)
                        || methods.contains("setIs" + rest)
                        || Stream.of(owner.getDeclaredFields())
                                .anyMatch(it -> it.getName().equals(name));
        return methods.contains(field.getName()) && !isTaken ? name : null;
    }
}
