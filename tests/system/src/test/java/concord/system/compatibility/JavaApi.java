package concord.system.compatibility;

import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes a type as one line for each fact that a program may rely on. Inherited members count,
/// so moving a method to a supertype removes no line.
final class JavaApi {

    private static final String EXTENSIBLE = " is extensible";
    private static final String REQUIRES = " requires ";

    private JavaApi() {}

    /// The lines of a type; none unless it is public.
    static Set<String> of(Class<?> type) {
        if (!isPublic(type)) {
            return Set.of();
        }
        Set<String> facts = new TreeSet<>();
        facts.add(type.isInterface() ? " is an interface" : " is a class");
        ancestry(type)
                .skip(1)
                .filter(it -> isPublic(it) && it != Object.class)
                .forEach(it -> facts.add(" extends " + name(it)));
        if (type.isRecord()) { // record patterns name every component
            var components = Stream.of(type.getRecordComponents());
            facts.add(" deconstructs to " + list(components.map(RecordComponent::getGenericType)));
        }
        var constructors =
                Stream.of(type.getDeclaredConstructors()).filter(JavaApi::isApi).toList();
        constructors.forEach(it -> facts.add(" new" + parameters(it)));
        members(type, Class::getFields, Class::getDeclaredFields)
                .forEach(it -> facts.add(label(it) + ": " + name(it.getGenericType())));
        List<Method> methods = members(type, Class::getMethods, Class::getDeclaredMethods).toList();
        methods.stream()
                .filter(it -> it.getDeclaringClass().getName().startsWith("concord."))
                .filter(it -> !it.getName().matches("equals|hashCode|toString"))
                .forEach(it -> facts.add(signature(it) + ": " + name(it.getGenericReturnType())));

        boolean isClosed = type.isSealed() || Modifier.isFinal(type.getModifiers());
        if (!isClosed && (type.isInterface() || !constructors.isEmpty())) {
            facts.add(EXTENSIBLE);
            methods.stream()
                    .filter(it -> Modifier.isAbstract(it.getModifiers()))
                    .forEach(it -> facts.add(REQUIRES + it.getName() + parameters(it)));
        }
        return facts.stream().map(fact -> type.getName() + fact).collect(Collectors.toSet());
    }

    /// Whether a line names a method that subtypes must implement. Dropping one breaks nothing.
    static boolean isObligation(String line) {
        return line.contains(REQUIRES);
    }

    /// Whether a line is a new obligation for a type that programs could already extend.
    static boolean breaksSubtypes(String line, Set<String> promised) {
        return isObligation(line)
                && !promised.contains(line)
                && promised.contains(line.substring(0, line.indexOf(' ')) + EXTENSIBLE);
    }

    private static <M extends Member> Stream<M> members(
            Class<?> type, Function<Class<?>, M[]> visible, Function<Class<?>, M[]> declared) {
        return Stream.concat(
                Stream.of(visible.apply(type)),
                ancestry(type)
                        .flatMap(it -> Stream.of(declared.apply(it)))
                        .filter(it -> Modifier.isProtected(it.getModifiers())));
    }

    private static Stream<Class<?>> ancestry(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(
                        Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(JavaApi::ancestry));
    }

    private static boolean isPublic(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isPublic(outer));
    }

    private static boolean isApi(Member member) {
        return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    private static String label(Member member) {
        int shown = member.getModifiers() & (Modifier.STATIC | Modifier.PROTECTED);
        return " " + (Modifier.toString(shown) + " " + member.getName()).strip();
    }

    private static String signature(Method method) {
        return label(method) + parameters(method);
    }

    private static String parameters(Executable executable) {
        String parameters = list(Stream.of(executable.getGenericParameterTypes()));
        Type[] thrown = executable.getGenericExceptionTypes();
        return (executable.isVarArgs() ? parameters.replace("[])", "...)") : parameters)
                + (thrown.length == 0 ? "" : " throws " + list(Stream.of(thrown)));
    }

    private static String list(Stream<Type> types) {
        return types.map(JavaApi::name).collect(Collectors.joining(", ", "(", ")"));
    }

    /// Leaves out the most common packages.
    private static String name(Type type) {
        return type.getTypeName()
                .replaceAll("(java\\.(lang|util|time)|concord\\.core)\\.(?=[A-Z])", "");
    }
}
