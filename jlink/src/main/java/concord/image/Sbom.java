package concord.image;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;

/// The image's software bill of materials, in CycloneDX 1.6. It has no timestamp and no serial
/// number, so the same image always gets the same bytes.
final class Sbom {

    /// The licence of OpenJDK, as an SPDX expression.
    static final String JDK_LICENCE = "GPL-2.0-only WITH Classpath-exception-2.0";

    private final Licences licences;

    Sbom(Licences licences) {
        this.licences = licences;
    }

    /// The document for these libraries and the running JDK, which is the one that links the image.
    String json(String version, Collection<Library> libraries) {
        ObjectNode bom = JsonNodeFactory.instance.objectNode();
        bom.put("bomFormat", "CycloneDX").put("specVersion", "1.6").put("version", 1);
        bom.putObject("metadata")
                .putObject("component")
                .put("type", "application")
                .put("name", "concord")
                .put("version", version);
        ArrayNode components = bom.putArray("components");
        components
                .addObject()
                .put("type", "platform")
                .put("publisher", System.getProperty("java.vendor"))
                .put("name", "openjdk")
                .put("version", Runtime.version().toString())
                .putArray("licenses")
                .addObject()
                .put("expression", JDK_LICENCE);
        add(libraries, bom);
        return bom.toPrettyString() + "\n";
    }

    private void describe(Library library, ObjectNode component) {
        component.put("type", "library").put("group", library.group());
        component.put("name", library.artifact());
        if (!library.version().isEmpty()) {
            component.put("version", library.version());
        }
        component.put("purl", library.purl());
        ObjectNode licence = component.putArray("licenses").addObject().putObject("license");
        licence.put("id", licences.identifier(library));
        add(library.contents(), component);
    }

    /// Adds libraries to the components of a document or of a component.
    void add(Collection<Library> libraries, ObjectNode parent) {
        for (Library library : libraries) {
            describe(library, parent.withArrayProperty("components").addObject());
        }
    }
}
