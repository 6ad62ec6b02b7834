package concord.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JarSbomsTest {

    private static final String COMPONENT = "{\"group\": \"dev.concord\", \"name\": \"%s\"}";

    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({
        "thirdparty-ratis, ratis-server protobuf-java",
        "thirdparty-openfeature, sdk",
        "thirdparty-opentelemetry-relocated, opentelemetry-api",
        "concord-client-all, guava grpc-api protobuf-java netty-codec-http2"
    })
    void namesWhatAJarRepackages(String jar, String libraries) throws IOException {
        List<String> names = components(jar, "").findValuesAsText("name");

        assertTrue(names.containsAll(List.of(libraries.split(" ", -1))), names::toString);
    }

    @Test
    void namesWhatADependencyRepackagesBelowIt() throws IOException {
        JsonNode components = components("concord-core", COMPONENT.formatted("thirdparty-re2j"));

        assertEquals(1, components.size());
        assertEquals("re2j", components.at("/0/components/0/name").asText());
    }

    private JsonNode components(String jar, String dependencies) throws IOException {
        String json = "{\"metadata\": {\"component\": " + COMPONENT + "}, \"components\": [%s]}";
        Path file =
                Files.writeString(folder.resolve("bom.json"), json.formatted(jar, dependencies));
        JarSboms.main(new String[] {Image.ROOT.toString(), file.toString()});
        return new ObjectMapper().readTree(file.toFile()).path("components");
    }
}
