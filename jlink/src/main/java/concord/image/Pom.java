package concord.image;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// The pom of one of Concord's modules, read for the libraries that it copies into its jar.
final class Pom {

    private static final String CLASSES = "/target/classes";

    private final Path file;
    private final Element project;
    private final Element root;

    /// @param file the pom
    /// @param root the root pom, for the versions that are defined there
    Pom(Path file, Path root) {
        this(file, parse(root));
    }

    private Pom(Path file, Element root) {
        this.file = file;
        this.project = parse(file);
        this.root = root;
    }

    /// Its `group:artifact`.
    String name() {
        return child(root, "groupId") + ":" + child(project, "artifactId");
    }

    /// The jars that it unpacks among its classes.
    List<Library> unpacked() {
        return descendants(project, "artifactItem").map(this::library).toList();
    }

    /// The modules whose classes it copies from their build folders into other packages.
    List<Pom> relocated() {
        return Stream.concat(
                        descendants(project, "relocate.from").map(Element::getTextContent),
                        descendants(project, "basedir").map(it -> it.getAttribute("file")))
                .filter(folder -> folder.endsWith(CLASSES))
                .map(folder -> file.resolveSibling(folder.replace(CLASSES, "/pom.xml")))
                .map(other -> new Pom(other, root))
                .toList();
    }

    private Library library(Element item) {
        String version = resolve(child(item, "version"));
        return new Library(child(item, "groupId"), child(item, "artifactId"), version, List.of());
    }

    private String resolve(String version) {
        if (!version.startsWith("${")) {
            return version;
        }
        String property = version.substring(2, version.length() - 1);
        return Stream.concat(descendants(project, property), descendants(root, property))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name() + " lacks " + version))
                .getTextContent();
    }

    private static String child(Element parent, String tag) {
        return descendants(parent, tag)
                .filter(element -> parent.isSameNode(element.getParentNode()))
                .map(Element::getTextContent)
                .findFirst()
                .orElse("");
    }

    private static Stream<Element> descendants(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
    }

    private static Element parse(Path file) {
        try {
            return DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("cannot read " + file, e);
        }
    }
}
