package concord.simulation.weave;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Rewrites class files by a table of rules. Methods and fields are named like
/// `java/lang/Thread.start`, and hooks as [Hook#of] says.
///
/// A rule that names a method which does not exist fails at once, so that no check is lost in
/// silence when the product changes.
final class Weaver {

    /// Writes some instructions.
    interface Code extends Consumer<CodeBuilder> {}

    /// Gives the replacement for an instruction of a method, or null to keep it.
    interface Rule {
        @Nullable Code replace(String method, CodeElement instruction);
    }

    static final ClassFile FILES =
            ClassFile.of(
                    ClassFile.ClassHierarchyResolverOption.of(
                            ClassHierarchyResolver.ofResourceParsing(
                                            ClassLoader.getSystemClassLoader())
                                    .orElse(_ ->
                                            ClassHierarchyResolver.ClassHierarchyInfo.ofClass(
                                                    ConstantDescs.CD_Object))
                                    .cached()));
    private final Map<String, Code> entries = new HashMap<>();
    private final Map<String, Code> exits = new HashMap<>();
    private final Map<String, Hook> calls = new HashMap<>();
    private final Map<Predicate<String>, Rule> rules = new LinkedHashMap<>();
    private final boolean marksInitializers;
    private final Hook enterInitializer = Hook.of("kernel/JdkHooks.enterInitializer");
    private final Hook exitInitializer = Hook.of("kernel/JdkHooks.exitInitializer");

    Weaver(boolean marksInitializers) {
        this.marksInitializers = marksInitializers;
    }

    static Optional<byte[]> classFile(String type) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(type + ".class")) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static MethodModel find(String method) {
        int dot = method.indexOf('.');
        return classFile(method.substring(0, dot)).stream()
                .flatMap(it -> ClassFile.of().parse(it).methods().stream())
                .filter(it -> it.methodName().equalsString(method.substring(dot + 1)))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the simulator rewrites "
                                        + method
                                        + ", which does not exist; update its rule"));
    }

    static String target(InvokeInstruction call) {
        return call.owner().asInternalName() + "." + call.name();
    }

    /// Runs code at the start of a method.
    void atEntry(String method, Code code) {
        find(method);
        entries.merge(method, code, (first, second) -> first.andThen(second)::accept);
    }

    /// Calls a hook at the start of a method.
    void before(String method, String hook) {
        atEntry(method, Hook.of(hook)::callWithArguments);
    }

    /// Runs code when a method returns, with any result on the stack.
    void atExit(String method, Code code) {
        find(method);
        exits.merge(method, code, (first, second) -> first.andThen(second)::accept);
    }

    /// Calls a hook when a method returns.
    void after(String method, String hook) {
        atExit(method, Hook.of(hook)::callWithArguments);
    }

    /// Like [#after], for a hook that takes the result first.
    void afterWithResult(String method, String hook) {
        boolean isWide = TypeKind.from(find(method).methodTypeSymbol().returnType()).slotSize() > 1;
        Hook after = Hook.of(hook);
        atExit(method, code -> after.callWithArguments(isWide ? code.dup2() : code.dup(), 1));
    }

    /// Makes a method return at once, with the value that some code pushes.
    void returns(String method, Code value) {
        TypeKind result = TypeKind.from(find(method).methodTypeSymbol().returnType());
        atEntry(
                method,
                code ->
                        code.iconst_1()
                                .ifThen(then -> {
                                    value.accept(then);
                                    then.return_(result);
                                }));
    }

    /// Makes a method without a result do nothing.
    void skip(String method) {
        returns(method, _ -> {});
    }

    /// Makes a method call a hook instead, while another hook returns true.
    void divert(String method, String condition, String hook) {
        Hook test = Hook.of(condition);
        Hook instead = Hook.of(hook);
        atEntry(
                method,
                code -> {
                    test.callWithArguments(code);
                    code.ifThen(then -> {
                        instead.callWithArguments(then);
                        then.return_(TypeKind.from(instead.overloads().getFirst().returnType()));
                    });
                });
    }

    /// Sends all calls of some methods of a class to the hooks of the same names, which take the
    /// receiver first.
    void redirect(String type, String hooks, String... names) {
        for (String name : names) {
            redirectTo(type + "." + name, hooks + "." + name);
        }
    }

    void redirectTo(String method, String hook) {
        find(method);
        calls.put(method, Hook.of(hook));
    }

    /// Adds a rule for the classes that match a regular expression. An earlier rule takes
    /// precedence.
    void in(String types, Rule rule) {
        rules.put(java.util.regex.Pattern.compile(types).asMatchPredicate(), rule);
    }

    /// Returns the new class file, unless no rule applies.
    Optional<byte[]> weave(byte[] original) {
        ClassModel model = FILES.parse(original);
        String type = model.thisClass().asInternalName();
        List<Rule> own =
                rules.entrySet().stream()
                        .filter(it -> it.getKey().test(type))
                        .map(Map.Entry::getValue)
                        .toList();
        List<MethodModel> changed =
                model.methods().stream()
                        .filter(it -> isChanged(type + "." + it.methodName(), it, own))
                        .toList();
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                FILES.transformClass(
                        model,
                        (out, part) -> {
                            if (part instanceof MethodModel method && changed.contains(method)) {
                                out.transformMethod(
                                        method,
                                        (builder, element) -> {
                                            if (element instanceof CodeModel body) {
                                                builder.withCode(code ->
                                                        write(
                                                                code,
                                                                type + "." + method.methodName(),
                                                                body,
                                                                own));
                                            } else {
                                                builder.with(element);
                                            }
                                        });
                            } else {
                                out.with(part);
                            }
                        }));
    }

    private boolean isMarked(String method) {
        return marksInitializers && method.endsWith(".<clinit>");
    }

    private boolean isChanged(String name, MethodModel method, List<Rule> own) {
        return entries.containsKey(name)
                || exits.containsKey(name)
                || isMarked(name)
                || (!(own.isEmpty() && calls.isEmpty())
                        && method.code().stream()
                                .flatMap(CodeModel::elementStream)
                                .anyMatch(it -> replacement(name, it, own) != null));
    }

    private void write(CodeBuilder code, String method, CodeModel body, List<Rule> own) {
        Code entry =
                isMarked(method) ? enterInitializer::call : entries.getOrDefault(method, _ -> {});
        Code exit = isMarked(method) ? exitInitializer::call : exits.getOrDefault(method, _ -> {});
        entry.accept(code);
        Label start = code.newBoundLabel();
        for (CodeElement element : body) {
            if (element instanceof ReturnInstruction) {
                exit.accept(code);
            }
            Code replacement = replacement(method, element, own);
            if (replacement == null) {
                code.with(element);
            } else {
                replacement.accept(code);
            }
        }
        if (isMarked(method)) {
            Label handler = code.newBoundLabel();
            exit.accept(code);
            code.athrow().exceptionCatchAll(start, handler, handler);
        }
    }

    private @Nullable Code replacement(String method, CodeElement element, List<Rule> own) {
        for (Rule rule : own) {
            Code code = rule.replace(method, element);
            if (code != null) {
                return code;
            }
        }
        if (element instanceof InvokeInstruction call) {
            int receivers = call.opcode() == Opcode.INVOKESTATIC ? 0 : 1;
            return Optional.ofNullable(calls.get(target(call)))
                    .flatMap(hook -> hook.taking(receivers + call.typeSymbol().parameterCount()))
                    .<Code>map(it ->
                            code ->
                                    code.invokestatic(
                                            it.owner(), it.methodName(), it.invocationType()))
                    .orElse(null);
        }
        return element instanceof InvokeDynamicInstruction lambda ? methodReference(lambda) : null;
    }

    private @Nullable Code methodReference(InvokeDynamicInstruction lambda) {
        List<ConstantDesc> arguments = lambda.bootstrapArgs();
        if (arguments.size() != 3 || !(arguments.get(1) instanceof DirectMethodHandleDesc handle)) {
            return null;
        }
        String owner = handle.owner().descriptorString();
        return Optional.ofNullable(
                        calls.get(
                                owner.substring(1, owner.length() - 1) + "." + handle.methodName()))
                .flatMap(hook -> hook.taking(handle.invocationType().parameterCount()))
                .map(hook ->
                        lambda.invokedynamic()
                                .asSymbol()
                                .withArgs(arguments.get(0), hook, arguments.get(2)))
                .<Code>map(site -> code -> code.invokedynamic(site))
                .orElse(null);
    }
}
