package concord.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// The library code that is kept, for each way in which a program can reach it.
class UsedCodeTest {

    private final Map<String, ClassModel> library = new HashMap<>();

    @Test
    void aClassThatOnlyAnUnusedStaticMethodNamesGoes() {
        add("lib.Lists", Map.of("wanted", loads("lib.Kept"), "other", loads("lib.Lost")));
        add("lib.Kept", Map.of());
        add("lib.Lost", Map.of());

        UsedCode used = usedBy(calls("lib.Lists", "wanted"));

        assertEquals(List.of("wanted"), methods(used, "lib/Lists"));
        assertTrue(used.has("lib/Kept"));
        assertFalse(used.has("lib/Lost"));
    }

    @Test
    void aMethodStaysWhenItsCallerIsFoundAfterItsClass() {
        add("lib.Lists", Map.of("first", calls("lib.Lists", "second"), "second", loads("lib.End")));
        add("lib.End", Map.of());

        assertTrue(usedBy(calls("lib.Lists", "first")).has("lib/End"));
    }

    @Test
    void namesInStringsCountForReflection() {
        add("lib.Holder", Map.of("make", loads("$Fast")));
        add("lib.Holder$Fast", Map.of());
        add("lib.Holder$Slow", Map.of());

        UsedCode used = usedBy(loads("lib.Holder").andThen(loads("make")));

        assertEquals(List.of("make"), methods(used, "lib/Holder"));
        assertTrue(used.has("lib/Holder$Fast"));
        assertFalse(used.has("lib/Holder$Slow"));
    }

    @Test
    void typesInSignaturesCountAndSoDoTheirOuterClasses() {
        List.of("lib.Box", "lib.Outer", "lib.Outer$Item").forEach(name -> add(name, Map.of()));

        UsedCode used = usedBy(loads("<L:Ljava/lang/Object;>(J[Llib/Box<Llib/Outer$Item;>;)TL;"));

        assertTrue(library.keySet().stream().allMatch(used::has));
    }

    private UsedCode usedBy(Consumer<CodeBuilder> program) {
        return new UsedCode(List.of(type("app.Main", Map.of("main", program))), library);
    }

    private List<String> methods(UsedCode used, String type) {
        return library.getOrDefault(type, type("app.None", Map.of())).methods().stream()
                .filter(used::has)
                .map(method -> method.methodName().stringValue())
                .toList();
    }

    private void add(String name, Map<String, Consumer<CodeBuilder>> staticMethods) {
        library.put(name.replace('.', '/'), type(name, staticMethods));
    }

    private static ClassModel type(String name, Map<String, Consumer<CodeBuilder>> staticMethods) {
        return ClassFiles.parse(
                ClassFile.of()
                        .build(
                                ClassDesc.of(name),
                                type ->
                                        staticMethods.forEach((method, body) ->
                                                type.withMethodBody(
                                                        method,
                                                        ConstantDescs.MTD_void,
                                                        ClassFile.ACC_STATIC,
                                                        body.andThen(CodeBuilder::return_)))));
    }

    private static Consumer<CodeBuilder> loads(String text) {
        return code -> code.ldc(text).pop();
    }

    private static Consumer<CodeBuilder> calls(String type, String method) {
        return code -> code.invokestatic(ClassDesc.of(type), method, ConstantDescs.MTD_void);
    }
}
