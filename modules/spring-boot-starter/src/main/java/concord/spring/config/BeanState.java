package concord.spring.config;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.CollectionUtils;
import org.springframework.util.ReflectionUtils;

/// Compares beans by their fields, since few have `equals` and a getter may open a connection.
final class BeanState {

    private static final int DEPTH = 16;

    /// The elements of a collection that are searched for a bean.
    private static final int ELEMENTS = 32;

    /// The path of each field that differs, with the class of its value.
    final Map<String, Class<?>> different = new HashMap<>();

    /// The paths at which both have the very same object, and the binder could write into it.
    final List<String> shared = new ArrayList<>();

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    /// @param others the beans that `one` may refer to, and that are no part of it
    BeanState(@Nullable Object one, @Nullable Object other, Collection<Object> others) {
        visited.addAll(others);
        visited.remove(one);
        compare("", one, other, DEPTH);
    }

    @SuppressWarnings("ReferenceEquality") // identity is the question
    private void compare(String path, @Nullable Object one, @Nullable Object other, int depth) {
        if (one == other) {
            if (one != null && isMutable(one)) {
                shared.add(path);
            }
        } else if (one == null || other == null) {
            different.put(path, Object.class);
        } else if (depth > 0 && !isContext(one) && (isOfJdk(one.getClass()) || visited.add(one))) {
            Map<?, ?> left = parts(one);
            Map<?, ?> right = parts(other);
            if (!left.keySet().equals(right.keySet()) || !text(one).equals(text(other))) {
                different.put(path, one.getClass());
            } else if (!(one instanceof Set<?> set && set.equals(other))) {
                left.forEach((key, value) ->
                        compare(path + "." + name(key), value, right.get(key), depth - 1));
            }
        }
    }

    private static String name(@Nullable Object key) {
        return key instanceof Field field ? field.getName() : String.valueOf(key);
    }

    /// Whether an object refers to a bean, directly or through a few others.
    @SuppressWarnings("ReferenceEquality") // identity is the question
    static boolean refersTo(@Nullable Object from, Object bean, int depth) {
        if (from == bean || from == null || depth == 0 || isContext(from)) {
            return from == bean;
        }
        Stream<?> inner =
                switch (from) {
                    case Object it when !isOfJdk(it.getClass()) ->
                            fields(it.getClass()).stream()
                                    .map(field -> ReflectionUtils.getField(field, it));
                    case Map<?, ?> map -> map.values().stream().limit(ELEMENTS);
                    case Collection<?> all -> all.stream().limit(ELEMENTS);
                    case Optional<?> it -> it.stream();
                    default -> Stream.empty();
                };
        try {
            return inner.anyMatch(it -> refersTo(it, bean, depth - 1));
        } catch (ConcurrentModificationException e) {
            return false; // it holds the application's data, not its beans
        }
    }

    /// Gives one copy the fields of another.
    static void overwrite(Object target, Object source) {
        fields(target.getClass())
                .forEach(it ->
                        ReflectionUtils.setField(it, target, ReflectionUtils.getField(it, source)));
    }

    private static Map<?, ?> parts(Object value) {
        Map<Object, @Nullable Object> parts = new LinkedHashMap<>();
        switch (value) {
            case Map<?, ?> map -> parts.putAll(map);
            case Collection<?> all -> all.forEach(it -> parts.put(parts.size(), it));
            case Optional<?> it -> parts.put(0, it.orElse(null));
            case AtomicReference<?> it -> parts.put(0, it.get());
            case Object it when it.getClass().isArray() ->
                    parts.putAll(parts(CollectionUtils.arrayToList(it)));
            default ->
                    fields(value.getClass())
                            .forEach(it -> parts.put(it, ReflectionUtils.getField(it, value)));
        }
        return parts;
    }

    /// The JDK's fields cannot be read, so its objects are compared as text, without their
    /// identity.
    private static String text(Object value) {
        Class<?> type = value.getClass();
        if (value instanceof Map || value instanceof Collection) {
            return "";
        } else if (BeanUtils.isSimpleValueType(type)) {
            return value.toString();
        }
        return isOfJdk(type) ? value.toString().replaceAll("@\\p{XDigit}+", "") : type.getName();
    }

    /// The instance fields that can be read.
    static List<Field> fields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        try {
            ReflectionUtils.doWithFields(
                    type,
                    fields::add,
                    it ->
                            !Modifier.isStatic(it.getModifiers())
                                    && !isOfJdk(it.getDeclaringClass())
                                    && it.trySetAccessible());
        } catch (IllegalStateException e) {
            // The class names an optional library that is absent.
        }
        return fields;
    }

    /// Of the JDK's collections, only the modifiable ones can be cloned or are concurrent.
    private static boolean isMutable(Object value) {
        return (value instanceof Map || value instanceof Collection)
                ? (value instanceof Cloneable || value instanceof ConcurrentMap)
                : hasSetters(value);
    }

    /// Whether the binder would write into an object, rather than replace it.
    static boolean hasSetters(Object value) {
        return !isOfJdk(value.getClass())
                && !isContext(value)
                && !(value instanceof Map || value instanceof Collection)
                && Stream.of(value.getClass().getMethods())
                        .anyMatch(it -> it.getName().startsWith("set"));
    }

    private static boolean isContext(Object value) {
        return value instanceof BeanFactory
                || value instanceof PropertyResolver
                || value instanceof ObjectFactory;
    }

    private static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }
}
