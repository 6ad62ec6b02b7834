package concord.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import concord.image.Image;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Service providers are also found on the class path, where module descriptors are ignored.
class ServicesIT {

    private static final String FOLDER = "META-INF/services/";

    @Test
    void areTheSameOnTheClassPath() {
        List<ModuleReference> providing =
                ModuleFinder.of(Image.ROOT.resolve("jlink/target/modules")).findAll().stream()
                        .filter(it -> it.descriptor().name().startsWith("concord."))
                        .filter(it -> !it.descriptor().provides().isEmpty())
                        .toList();

        assertFalse(providing.isEmpty());
        for (ModuleReference module : providing) {
            assertEquals(
                    module.descriptor().provides().stream()
                            .collect(
                                    Collectors.toMap(
                                            ModuleDescriptor.Provides::service,
                                            ModuleDescriptor.Provides::providers)),
                    onTheClassPath(module),
                    module.descriptor().name());
        }
    }

    private static Map<String, List<String>> onTheClassPath(ModuleReference module) {
        Map<String, List<String>> services = new TreeMap<>();
        try (ModuleReader jar = module.open()) {
            for (String file : jar.list().filter(it -> it.startsWith(FOLDER)).toList()) {
                if (!file.endsWith("/")) {
                    services.put(file.substring(FOLDER.length()), lines(jar, file));
                }
            }
            return services;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> lines(ModuleReader jar, String file) throws IOException {
        try (InputStream in = jar.open(file).orElseThrow()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }
}
