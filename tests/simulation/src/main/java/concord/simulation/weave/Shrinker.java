package concord.simulation.weave;

import concord.simulation.Bound;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Puts the seed's size in place of each [Bound], and makes its enforcer tell when it is reached.
final class Shrinker {

    private static final Hook SIZE = Hook.of("world/Sizes.size");
    private static final Hook REACHES = Hook.of("world/Sizes.reaches");
    private static final Hook COMPARES = Hook.of("world/Sizes.compares");
    private static final Hook CUTS = Hook.of("world/Sizes.cuts");

    /// Beyond the variables of any enforcer.
    private static final int FIRST_FREE_LOCAL = 32;

    /// The compiler copies a constant to its uses, so they are found by class and value.
    private final Map<String, Map<Long, Bound>> constants = new HashMap<>();

    Shrinker() {
        for (Bound bound : Bound.values()) {
            Weaver.find(bound.enforcer());
            Map<Long, Bound> enforced = constantsBeside(bound.enforcer());
            bound.constant()
                    .ifPresent(name -> {
                        long value = valueOf(name);
                        enforced.put(value, bound);
                        constantsBeside(name).put(value, bound);
                    });
        }
    }

    private Map<Long, Bound> constantsBeside(String member) {
        return constants.computeIfAbsent(owner(member), _ -> new HashMap<>());
    }

    private static String owner(String member) {
        return member.substring(0, member.indexOf('.'));
    }

    private static long valueOf(String constant) {
        return Weaver.classFile(owner(constant)).stream()
                .flatMap(it -> ClassFile.of().parse(it).fields().stream())
                .filter(it -> constant.endsWith("." + it.fieldName()))
                .flatMap(it -> it.findAttribute(Attributes.constantValue()).stream())
                .map(it -> ((Number) it.constant().constantValue()).longValue())
                .findAny()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the simulator shrinks "
                                        + constant
                                        + ", which does not exist; update its bound"));
    }

    /// Pushes the size of a bound, as an `int`.
    static CodeBuilder size(CodeBuilder code, Bound bound) {
        SIZE.call(name(code, bound));
        return code;
    }

    static void reach(CodeBuilder code, Bound bound) {
        REACHES.call(name(code, bound));
    }

    private static CodeBuilder name(CodeBuilder code, Bound bound) {
        return code.loadConstant(List.of(Bound.values()).indexOf(bound));
    }

    byte[] weave(String type, byte[] original) {
        if (!constants.containsKey(type)) {
            return original;
        }
        return Weaver.FILES.transformClass(
                Weaver.FILES.parse(original),
                (out, part) -> {
                    if (part instanceof MethodModel method
                            && !method.methodName().equalsString("<clinit>")) {
                        out.transformMethod(method, rewriting(type + "." + method.methodName()));
                    } else {
                        out.with(part);
                    }
                });
    }

    private MethodTransform rewriting(String method) {
        return (out, part) -> {
            if (part instanceof CodeModel body) {
                out.withCode(it -> write(it, method, body.elementList()));
            } else {
                out.with(part);
            }
        };
    }

    private void write(CodeBuilder code, String method, List<CodeElement> body) {
        Map<Long, Bound> shrunk = constantsBeside(method);
        List<Bound> enforced =
                Stream.of(Bound.values()).filter(it -> it.enforcer().equals(method)).toList();
        for (int i = 0; i < body.size(); i++) {
            CodeElement element = body.get(i);
            CodeElement next = body.get(Math.min(i + 1, body.size() - 1));
            if (element instanceof ConstantInstruction load
                    && load.constantValue() instanceof Number value
                    && shrunk.containsKey(value.longValue())
                    && !asksForMutant(next)) {
                Bound bound = Objects.requireNonNull(shrunk.get(value.longValue()));
                size(code, bound).conversion(TypeKind.INT, load.typeKind());
            } else {
                enforced.forEach(it -> observe(code, it, element, next));
                code.with(element);
            }
        }
    }

    /// The number of a mutant may equal a bound.
    private static boolean asksForMutant(CodeElement element) {
        return element instanceof InvokeInstruction call
                && Weaver.target(call).endsWith("MutantSwitch.isOn");
    }

    private static void observe(
            CodeBuilder code, Bound bound, CodeElement element, CodeElement next) {
        if (bound.sign() == Bound.Sign.COMPARISON && is(element, "LCMP|IF_ICMP..")) {
            boolean isWide = is(element, "LCMP");
            copyOperands(code, isWide ? TypeKind.LONG : TypeKind.INT);
            code.loadConstant(is(isWide ? next : element, "IF.*(GT|LE)") ? 1 : 0);
            COMPARES.call(name(code, bound));
        } else if (bound.sign() == Bound.Sign.MINIMUM
                && element instanceof InvokeInstruction call
                && Weaver.target(call).equals("java/lang/Math.min")) {
            copyOperands(code, TypeKind.from(call.typeSymbol().returnType()));
            CUTS.call(name(code, bound));
        }
    }

    private static boolean is(CodeElement element, String opcodes) {
        return element instanceof Instruction it && it.opcode().name().matches(opcodes);
    }

    /// Pushes the two topmost values again, each as a `long`.
    private static void copyOperands(CodeBuilder code, TypeKind kind) {
        int left = FIRST_FREE_LOCAL;
        int right = left + 2;
        code.storeLocal(kind, right).storeLocal(kind, left);
        code.loadLocal(kind, left).loadLocal(kind, right);
        code.loadLocal(kind, left).conversion(kind, TypeKind.LONG);
        code.loadLocal(kind, right).conversion(kind, TypeKind.LONG);
    }
}
