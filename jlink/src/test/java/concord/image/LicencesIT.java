package concord.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The jars and the image carry the licences of their contents, and the SBOM names those contents.
class LicencesIT {

    private static final Path LEGAL = Image.PATH.resolve("legal");
    private static final Path RATIS =
            Image.ROOT.resolve("jlink/target/modules/thirdparty-ratis.jar");

    @Test
    void theImageListsEveryModuleThatIsNotPartOfTheJdk() throws IOException {
        Set<String> unlisted = new TreeSet<>(LegalFiles.linkedModules(Image.PATH));
        assertTrue(unlisted.contains("org.apache.ratis"));
        unlisted.removeIf(module -> ModuleFinder.ofSystem().find(module).isPresent());
        Files.readAllLines(LEGAL.resolve("README")).forEach(unlisted::remove);
        assertEquals(Set.of(), unlisted);
    }

    @Test
    void theImageHasTheTextOfEveryLicence() throws IOException {
        assertTrue(Files.readString(Image.PATH.resolve("LICENSE")).contains("Apache License"));
        assertTrue(Files.readString(LEGAL.resolve("java.base/LICENSE")).contains("CLASSPATH"));
        for (JsonNode library : sbom().path("components")) {
            boolean isOurs = library.path("group").asText().equals("dev.concord");
            for (JsonNode jar : isOurs ? library.path("components") : List.of(library)) {
                String name = jar.path("name").asText();
                for (String licence : jar.findValuesAsText("id")) {
                    assertTrue(hasText(name, licence), name + " lacks the text of " + licence);
                }
            }
        }
    }

    private static boolean hasText(String jar, String licence) throws IOException {
        return switch (licence) {
            case "Apache-2.0" -> true; // one text serves all
            case "MIT" -> texts(jar).contains("Permission is hereby granted");
            case "BSD-3-Clause" -> texts(jar).contains("Neither the name of");
            default -> false;
        };
    }

    private static String texts(String jar) throws IOException {
        return Files.readString(LEGAL.resolve("libraries/" + jar + ".txt")).replaceAll("\\s+", " ");
    }

    @Test
    void theSbomNamesUnpackedRelocatedAndShadedLibraries() throws IOException {
        List<String> names = sbom().findValuesAsText("name");
        for (String name :
                List.of(
                        "picocli",
                        "ratis-server",
                        "preact",
                        "opentelemetry-api",
                        "fastdoubleparser")) {
            assertTrue(names.contains(name), name);
        }
        assertFalse(names.contains("jspecify"), "a dependency that is not linked");
    }

    private static JsonNode sbom() throws IOException {
        return new ObjectMapper().readTree(LEGAL.resolve("sbom.cdx.json").toFile());
    }

    @Test
    void areInTheJars() throws IOException {
        List<Path> jars;
        try (Stream<Path> all = Files.list(Image.ROOT.resolve("jlink/target/modules"))) {
            jars =
                    all.filter(it -> it.getFileName().toString().matches("(concord|third).*"))
                            .toList();
        }
        assertFalse(jars.isEmpty());
        for (Path jar : jars) {
            String name = jar.getFileName().toString();
            boolean isBsd = name.contains("thirdparty-protobuf") || name.contains("re2j");
            String text = read(jar, "META-INF/LICENSE");
            assertTrue(text.contains(isBsd ? "Neither the name of" : "Apache License"), name);
        }
        String ratis = read(RATIS, "META-INF/LICENSE");
        assertTrue(ratis.contains("Protocol Buffers"), "the licence of its shaded protobuf");
    }

    @Test
    void theImageAndThePatchedRatisHaveTheNotice() throws IOException {
        String ours = Files.readString(Image.ROOT.resolve("NOTICE"));
        assertEquals(ours, Files.readString(Image.PATH.resolve("NOTICE")));
        String notice = read(RATIS, "META-INF/NOTICE");
        assertTrue(notice.startsWith("Apache Ratis") && notice.endsWith(ours), notice);
    }

    private static String read(Path jar, String name) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            var entry = file.getJarEntry(name);
            assertNotNull(entry, jar.toString());
            try (InputStream in = file.getInputStream(entry)) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }
}
