package concord.core.value;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityReference;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A field of an application's class that must come back as it was put. That is every instance
/// field, unless it is `transient`, or an annotation of Jackson leaves it out or gives it a format.
///
/// @param member reads the field; it is the getter if the field's package is not open
/// @param getter its getter, if it has one
/// @param isObject whether it is declared as `Object`
record StoredField(
        String name, AnnotatedMember member, @Nullable AnnotatedMember getter, boolean isObject) {

    private static final Pattern PREFIX = Pattern.compile("^(?:get|set|is)(?=\\p{Lu})");

    /// These say how a field is written or where it comes from, which may well change it.
    private static final List<Class<? extends Annotation>> OWN_RULES =
            List.of(
                    JacksonInject.class,
                    JsonBackReference.class,
                    JsonFilter.class,
                    JsonFormat.class,
                    JsonIdentityReference.class,
                    JsonIgnoreProperties.class,
                    JsonIncludeProperties.class,
                    JsonRawValue.class,
                    JsonSerialize.class);

    private static final ClassValue<List<StoredField>> OF_CLASS =
            new ClassValue<>() {
                @Override
                protected List<StoredField> computeValue(Class<?> type) {
                    return find(Binding.config(), type);
                }
            };

    /// Returns the fields of a class that is not the JDK's, with those that it inherits.
    static List<StoredField> of(Class<?> type) {
        return OF_CLASS.get(type);
    }

    /// Whether a class is part of the JDK, whose fields cannot be read.
    static boolean isJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }

    private static List<StoredField> find(SerializationConfig config, Class<?> type) {
        AnnotatedClass owner = config.introspectClassAnnotations(type).getClassInfo();
        List<StoredField> fields = new ArrayList<>();
        for (AnnotatedField field : owner.fields()) {
            if (field.isTransient() || isJdk(field.getDeclaringClass())) {
                continue;
            }
            List<AnnotatedMember> members = new ArrayList<>(List.of(field));
            AnnotatedMember getter = null;
            for (AnnotatedMethod method : owner.memberMethods()) {
                if (bare(method).equalsIgnoreCase(bare(field))) {
                    members.add(method);
                    boolean isGetter =
                            method.getParameterCount() == 0 && method.getRawType() != void.class;
                    getter = isGetter && opens(method) ? method : getter;
                }
            }
            AnnotatedMember member = opens(field) ? field : getter;
            if (member != null && !isLeftOut(config, owner, members)) {
                boolean isObject = field.getAnnotated().getGenericType() == Object.class;
                fields.add(new StoredField(field.getName(), member, getter, isObject));
            }
        }
        return List.copyOf(fields);
    }

    private static String bare(AnnotatedMember member) {
        return PREFIX.matcher(member.getName()).replaceFirst("");
    }

    /// Jackson opens the member, since applications open their packages to its module.
    private static boolean opens(AnnotatedMember member) {
        try {
            member.fixAccess(true);
            return true;
        } catch (IllegalArgumentException closed) {
            return false;
        }
    }

    /// @param members a field and its accessors
    private static boolean isLeftOut(
            SerializationConfig config, AnnotatedClass owner, List<AnnotatedMember> members) {
        AnnotationIntrospector annotations = config.getAnnotationIntrospector();
        Set<String> names = new HashSet<>();
        for (AnnotatedMember member : members) {
            JsonProperty.Access access = annotations.findPropertyAccess(member);
            if (annotations.hasIgnoreMarker(member)
                    || access == JsonProperty.Access.READ_ONLY
                    || access == JsonProperty.Access.WRITE_ONLY
                    || OWN_RULES.stream().anyMatch(member::hasAnnotation)) {
                return true;
            }
            names.add(plain(member.getName()));
            names.add(plain(bare(member)));
            JsonProperty renamed = member.getAnnotation(JsonProperty.class);
            if (renamed != null) {
                names.add(plain(renamed.value()));
            }
        }
        var type = config.introspectClassAnnotations(members.getFirst().getType()).getClassInfo();
        Set<String> ignored = annotations.findPropertyIgnoralByName(config, owner).getIgnored();
        Set<String> included = annotations.findPropertyInclusionByName(config, owner).getIncluded();
        return Boolean.TRUE.equals(annotations.isIgnorableType(type))
                || ignored.stream().map(StoredField::plain).anyMatch(names::contains)
                || (included != null
                        && included.stream().map(StoredField::plain).noneMatch(names::contains));
    }

    /// A name without what a naming strategy changes.
    private static String plain(String name) {
        return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
    }
}
