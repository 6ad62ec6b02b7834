package concord.image;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.NameAndTypeEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The classes and static methods of some libraries that a program can reach. It errs on the side
/// of keeping:
///
/// - A class is used if used code has its name in any constant: a reference, a descriptor, a
///   signature, an annotation or a string for `Class.forName`. Its outer class is used too.
/// - All instance methods of a used class are used.
/// - A static method is used if used code refers to its name and type, of whichever class, or has
///   its name as a string.
/// - Native code finds classes and methods by name, so a package with a native method stays whole.
///
/// Names that are put together at run time escape it, except a class's own name and `"$Nested"`.
final class UsedCode {

    /// The static methods that the JDK calls without being told their names.
    private static final Set<String> IMPLICIT =
            Set.of("<clinit>", "values", "provider", "$deserializeLambda$");

    private final Map<String, ClassModel> candidates;
    private final Set<String> classes = new HashSet<>();
    private final Set<String> wholePackages = new HashSet<>();
    private final Set<String> mentions = new HashSet<>(IMPLICIT);
    private final Map<String, List<MethodModel>> awaitingMention = new HashMap<>();
    private final Deque<ClassModel> unread = new ArrayDeque<>();

    /// @param roots the classes that stay in any case, and module descriptors for their providers
    /// @param candidates the classes that may go, by internal name (`a/b/C`)
    UsedCode(Collection<ClassModel> roots, Map<String, ClassModel> candidates) {
        this.candidates = candidates;
        unread.addAll(roots);
        while (!unread.isEmpty()) {
            read(unread.pop());
        }
    }

    /// Whether the class with this internal name stays.
    boolean has(String type) {
        return classes.contains(type) || !candidates.containsKey(type);
    }

    /// Whether this method of a class that stays does too.
    boolean has(MethodModel method) {
        String owner = owner(method);
        return !method.flags().has(AccessFlag.STATIC)
                || !candidates.containsKey(owner)
                || wholePackages.contains(packageOf(owner))
                || spellings(method).stream().anyMatch(mentions::contains);
    }

    private void read(ClassModel code) {
        for (PoolEntry constant : code.constantPool()) {
            switch (constant) {
                case Utf8Entry text -> useClassesIn(text.stringValue());
                case NameAndTypeEntry member ->
                        mention(member.name().stringValue() + member.type().stringValue());
                case StringEntry string -> {
                    mention(string.stringValue());
                    use(code.thisClass().asInternalName() + string.stringValue());
                }
                default -> {}
            }
        }
    }

    /// Uses the text itself, and the `a/b/C` of each `La/b/C;` and `La/b/C<`.
    private void useClassesIn(String text) {
        use(text.replace('.', '/'));
        int start = -1;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == 'L' && start < 0) {
                start = i + 1;
            } else if (c == ';' || c == '<' || c == ':') {
                if (start >= 0) {
                    use(text.substring(start, i));
                }
                start = -1;
            }
        }
    }

    private void use(String name) {
        ClassModel type = candidates.get(name);
        if (type == null || !classes.add(name)) {
            return;
        }
        use(name.substring(0, Math.max(0, name.lastIndexOf('$'))));
        if (type.methods().stream().anyMatch(method -> method.flags().has(AccessFlag.NATIVE))) {
            useWhole(packageOf(name));
        }
        unread.push(ClassFiles.parse(ClassFiles.compact(type, this::has, _ -> false)));
        for (MethodModel method : type.methods()) {
            if (!has(method)) {
                for (String spelling : spellings(method)) {
                    awaitingMention.computeIfAbsent(spelling, _ -> new ArrayList<>()).add(method);
                }
            }
        }
    }

    private void useWhole(String folder) {
        if (wholePackages.add(folder)) {
            candidates.forEach((name, type) -> {
                if (packageOf(name).equals(folder)) {
                    use(name);
                    unread.push(type);
                }
            });
        }
    }

    private void mention(String spelling) {
        if (mentions.add(spelling)) {
            for (MethodModel method : awaitingMention.getOrDefault(spelling, List.of())) {
                unread.push(ClassFiles.parse(ClassFiles.alone(method)));
            }
        }
    }

    /// How reflection and how an instruction name a method.
    private static List<String> spellings(MethodModel method) {
        String name = method.methodName().stringValue();
        return List.of(name, name + method.methodType().stringValue());
    }

    private static String owner(MethodModel method) {
        return method.parent().orElseThrow().thisClass().asInternalName();
    }

    /// The package of a class or resource, with slashes.
    static String packageOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }
}
