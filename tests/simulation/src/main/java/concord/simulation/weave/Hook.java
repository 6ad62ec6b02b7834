package concord.simulation.weave;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Optional;

/// A static method of the simulator, which rewritten code calls. It is looked up in its class file,
/// because loading the class would load the program too early.
///
/// @param overloads the types of all methods of that name
record Hook(ClassDesc owner, String name, List<MethodTypeDesc> overloads) {

    /// @param method such as `kernel/JdkHooks.start`
    static Hook of(String method) {
        String type = "concord/simulation/" + method.substring(0, method.indexOf('.'));
        String name = method.substring(method.indexOf('.') + 1);
        List<MethodTypeDesc> overloads =
                ClassFile.of().parse(Weaver.classFile(type).orElseThrow()).methods().stream()
                        .filter(it -> it.methodName().equalsString(name))
                        .map(MethodModel::methodTypeSymbol)
                        .toList();
        if (overloads.isEmpty()) {
            throw new IllegalArgumentException("there is no hook " + method);
        }
        return new Hook(ClassDesc.ofInternalName(type), name, overloads);
    }

    /// The overload that takes so many arguments, if there is one.
    Optional<DirectMethodHandleDesc> taking(int arguments) {
        return overloads.stream()
                .filter(it -> it.parameterCount() == arguments)
                .findFirst()
                .map(it ->
                        MethodHandleDesc.ofMethod(
                                DirectMethodHandleDesc.Kind.STATIC, owner, name, it));
    }

    /// Calls it with what is on the stack.
    void call(CodeBuilder code) {
        code.invokestatic(owner, name, overloads.getFirst());
    }

    /// Calls it with the receiver and the arguments of the enclosing method, as far as it takes
    /// them.
    void callWithArguments(CodeBuilder code) {
        callWithArguments(code, 0);
    }

    /// @param pushed the number of its arguments that are on the stack already
    void callWithArguments(CodeBuilder code, int pushed) {
        int slot = 0;
        List<ClassDesc> parameters = overloads.getFirst().parameterList();
        for (ClassDesc parameter : parameters.subList(pushed, parameters.size())) {
            TypeKind kind = TypeKind.from(parameter);
            code.loadLocal(kind, slot);
            slot += kind.slotSize();
        }
        call(code);
    }
}
