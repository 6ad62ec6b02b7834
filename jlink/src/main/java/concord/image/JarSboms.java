package concord.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Adds the repackaged libraries to the SBOMs that the CycloneDX plugin writes for Concord's jars.
/// The plugin knows only Maven's dependencies.
///
/// ```
/// java -m concord.image/concord.image.JarSboms ROOT SBOM...
/// ```
public final class JarSboms {

    private JarSboms() {}

    /// Rewrites the files.
    public static void main(String[] arguments) throws IOException {
        Path root = Path.of(arguments[0]);
        Inventory inventory = new Inventory(root);
        Sbom sbom = new Sbom(new Licences(root));
        for (String name : List.of(arguments).subList(1, arguments.length)) {
            Path file = Path.of(name);
            ObjectNode bom = (ObjectNode) new ObjectMapper().readTree(file.toFile());
            for (JsonNode dependency : bom.path("components")) {
                sbom.add(inventory.repackagedIn(name(dependency)), (ObjectNode) dependency);
            }
            // Not below the jar's own component in the metadata, where scanners do not look.
            sbom.add(inventory.repackagedIn(name(bom.at("/metadata/component"))), bom);
            Files.writeString(file, bom.toPrettyString() + "\n");
        }
    }

    private static String name(JsonNode component) {
        return component.path("group").asText() + ":" + component.path("name").asText();
    }
}
