package concord.simulation.weave;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// A change of one instruction. It is woven in beside the original, and a [MutantSwitch] chooses
/// between them, so that one warm JVM can try many.
///
/// @param type the class that has the instruction
/// @param method the name and the descriptor of its method
/// @param position the number of instructions before it in that method
public record Mutant(String type, String method, int position, int line, Rule rule, String detail) {

    /// How an instruction is changed.
    enum Rule {
        /// A jump is taken when it should not be, and the reverse.
        FLIPPED_CONDITION,
        /// `<` becomes `<=`, and `>` becomes `>=`, or the reverse.
        MOVED_BOUNDARY,
        /// A sum is one too low, or a difference one too high.
        OFF_BY_ONE,
        /// A call whose result is not used does not happen.
        DROPPED_CALL;

        private static final Set<Opcode> SUMS =
                Set.of(Opcode.IADD, Opcode.ISUB, Opcode.LADD, Opcode.LSUB);

        static Stream<Rule> of(Instruction instruction, Opcode next) {
            return switch (instruction) {
                case BranchInstruction jump when jump.opcode() != Opcode.GOTO ->
                        jump.opcode().name().matches("IF.*[LG][TE]")
                                ? Stream.of(FLIPPED_CONDITION, MOVED_BOUNDARY)
                                : Stream.of(FLIPPED_CONDITION);
                case InvokeInstruction call
                        when !call.name().equalsString("<init>")
                                && (result(call) == TypeKind.VOID
                                        || next == Opcode.POP
                                        || next == Opcode.POP2) ->
                        Stream.of(DROPPED_CALL);
                default ->
                        SUMS.contains(instruction.opcode()) ? Stream.of(OFF_BY_ONE) : Stream.of();
            };
        }
    }

    private static TypeKind result(InvokeInstruction call) {
        return TypeKind.from(call.typeSymbol().returnType());
    }

    /// Writes the changed instruction, to stand in front of the original.
    ///
    /// @param isOn pushes whether the mutant is on
    /// @param end the place after the original
    void write(CodeBuilder code, Instruction original, Weaver.Code isOn, Label end) {
        Label unchanged = code.newLabel();
        String name = original.opcode().name();
        if (rule == Rule.MOVED_BOUNDARY) { // only equal operands reach it
            var _ =
                    name.contains("CMP")
                            ? code.dup2().if_icmpne(unchanged)
                            : code.dup().ifne(unchanged);
        }
        isOn.accept(code);
        code.ifeq(unchanged);
        switch (original) {
            case BranchInstruction jump -> code.branch(jump.opcode(), end).goto_(jump.target());
            case InvokeInstruction call -> drop(code, call).goto_(end);
            default -> {
                boolean isWide = name.startsWith("L");
                code.with(original);
                int change = name.endsWith("ADD") ? -1 : 1;
                var _ =
                        isWide
                                ? code.loadConstant((long) change).ladd()
                                : code.loadConstant(change).iadd();
                code.goto_(end);
            }
        }
        code.labelBinding(unchanged);
    }

    private static CodeBuilder drop(CodeBuilder code, InvokeInstruction call) {
        List<ClassDesc> operands = new ArrayList<>(call.typeSymbol().parameterList());
        if (call.opcode() != Opcode.INVOKESTATIC) {
            operands.addFirst(call.owner().asSymbol());
        }
        for (ClassDesc operand : operands.reversed()) {
            var _ = TypeKind.from(operand).slotSize() == 2 ? code.pop2() : code.pop();
        }
        return switch (result(call)) {
            case VOID -> code;
            case REFERENCE -> code.aconst_null();
            case LONG -> code.lconst_0();
            default -> code.iconst_0();
        };
    }

    @Override
    public String toString() {
        return "%s:%d %s (%s)"
                .formatted(
                        type.substring(type.lastIndexOf('/') + 1),
                        line,
                        rule.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        detail);
    }
}
