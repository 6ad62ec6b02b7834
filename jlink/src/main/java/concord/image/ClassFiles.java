package concord.image;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.classfile.attribute.ModulePackagesAttribute;
import java.util.Set;
import java.util.function.Predicate;

/// Rewrites class files for the image.
final class ClassFiles {

    /// Computing stack maps would need the whole class hierarchy, so [#copy] keeps the originals.
    private static final ClassFile COMPACT =
            ClassFile.of(
                    ClassFile.ConstantPoolSharingOption.NEW_POOL,
                    ClassFile.DebugElementsOption.DROP_DEBUG,
                    ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
                    ClassFile.AttributesProcessingOption.DROP_UNKNOWN_ATTRIBUTES,
                    ClassFile.DeadCodeOption.KEEP_DEAD_CODE,
                    ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private ClassFiles() {}

    static ClassModel parse(byte[] file) {
        return COMPACT.parse(file);
    }

    /// The class without debug information and with only the constants that it still needs. jlink
    /// drops the same attributes but leaves their constants, which then also fill the AOT cache.
    ///
    /// @param methods the methods to keep
    /// @param nested the classes to keep in its list of nested ones, by internal name
    static byte[] compact(
            ClassModel type, Predicate<MethodModel> methods, Predicate<String> nested) {
        return COMPACT.transformClass(
                type,
                (copy, element) -> {
                    switch (element) {
                        case MethodModel method -> {
                            if (methods.test(method)) {
                                copy.transformMethod(method, ClassFiles::copy);
                            }
                        }
                        case InnerClassesAttribute list ->
                                copy.with(
                                        InnerClassesAttribute.of(
                                                list.classes().stream()
                                                        .filter(it ->
                                                                nested.test(
                                                                        it.innerClass()
                                                                                .asInternalName()))
                                                        .toList()));
                        default -> copy.with(element);
                    }
                });
    }

    /// The method's class with nothing but the method, and so with only its constants.
    static byte[] alone(MethodModel method) {
        return COMPACT.build(
                method.parent().orElseThrow().thisClass().asSymbol(),
                type -> type.transformMethod(method, ClassFiles::copy));
    }

    private static void copy(MethodBuilder method, MethodElement element) {
        if (element instanceof CodeModel code) {
            method.withCode(copy -> {
                code.forEach(copy);
                code.findAttribute(Attributes.stackMapTable()).ifPresent(copy);
            });
        } else {
            method.with(element);
        }
    }

    /// The descriptor of a module that has only these packages left.
    static byte[] describing(Set<String> packages, ClassModel descriptor) {
        return ClassFile.of()
                .transformClass(
                        descriptor,
                        (copy, element) -> {
                            switch (element) {
                                case ModulePackagesAttribute
                                                _ -> {} // found again by reading the jar
                                case ModuleAttribute module ->
                                        copy.with(exporting(packages, module));
                                default -> copy.with(element);
                            }
                        });
    }

    private static ModuleAttribute exporting(Set<String> packages, ModuleAttribute module) {
        return ModuleAttribute.of(
                module.moduleName(),
                module.moduleFlagsMask(),
                module.moduleVersion().orElse(null),
                module.requires(),
                module.exports().stream()
                        .filter(it -> packages.contains(it.exportedPackage().name().stringValue()))
                        .toList(),
                module.opens(),
                module.uses(),
                module.provides());
    }
}
