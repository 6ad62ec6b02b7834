package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.model.Shapes;
import concord.core.property.Seeds;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.random.RandomGenerator;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Puts, reads and updates objects of generated classes. Their `toString` is the judge.
@Tag("long")
class GeneratedShapesTest {

    @TempDir Path directory;

    @Test
    void anObjectComesBackOrIsRefusedAndAnUpdateKeepsAllFields() {
        Seeds.each(
                1,
                random -> {
                    Shapes shapes = new Shapes(random, 100);
                    try (URLClassLoader loader = compile(shapes);
                            Concord concord = Concord.inMemory()) {
                        for (Shapes.Shape shape : shapes.classes()) {
                            Class<?> type = loader.loadClass("Shapes$" + shape.type());
                            for (int i = 0; i < 5; i++) {
                                check(concord.store(), type, shape.isSound(), random);
                            }
                        }
                    }
                });
    }

    private URLClassLoader compile(Shapes shapes) throws Exception {
        Path folder = Files.createTempDirectory(directory, "shapes");
        Path file = Files.writeString(folder.resolve("Shapes.java"), shapes.source());
        URL annotations = JsonCreator.class.getProtectionDomain().getCodeSource().getLocation();
        String[] arguments = {
            "-proc:none", "-cp", Path.of(annotations.toURI()).toString(), file.toString()
        };
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }

    private static <T> void check(
            Store store, Class<T> type, boolean isSound, RandomGenerator random)
            throws ReflectiveOperationException {
        T object = type.cast(type.getMethod("make", RandomGenerator.class).invoke(null, random));
        try {
            if (random.nextBoolean()) {
                store.put("k", object);
            } else {
                store.map("", type).put("k", object);
            }
        } catch (ConcordException.InvalidRequest e) {
            assertFalse(isSound, e::getMessage);
            assertTrue(String.valueOf(e.getMessage()).contains(Shapes.FLAWED + "'"), e::getMessage);
            return;
        }
        assertEquals(object.toString(), store.get("k", type).orElseThrow().toString());

        ObjectNode newer = (ObjectNode) store.get("k").orElseThrow().value().json();
        addFields(newer, random);
        store.put("k", newer);
        int id = random.nextInt();
        store.update(
                "k",
                type,
                old ->
                        Value.json(((ObjectNode) Value.of(old.orElseThrow()).json()).put("id", id))
                                .as(type));
        assertEquals(newer.put("id", id), store.get("k").orElseThrow().value().json());
    }

    /// Adds a field to the objects of generated classes, as a newer version of each would.
    private static void addFields(JsonNode tree, RandomGenerator random) {
        tree.forEach(inner -> addFields(inner, random));
        if (tree instanceof ObjectNode object && object.has("id") && random.nextInt(4) > 0) {
            object.put("added", random.nextInt());
        }
    }
}
