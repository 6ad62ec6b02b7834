package concord.image;

import java.util.List;

/// A Maven artifact in the image, whole or in part.
///
/// @param group its group
/// @param artifact its name
/// @param version its version; empty if unknown
/// @param contents the libraries that are unpacked or shaded into it
record Library(String group, String artifact, String version, List<Library> contents) {

    /// Parses `group:artifact` or `group:artifact:version`.
    static Library parse(String coordinates) {
        String[] parts = coordinates.strip().split(":", -1);
        return new Library(parts[0], parts[1], parts.length > 2 ? parts[2] : "", List.of());
    }

    Library containing(List<Library> libraries) {
        return new Library(group, artifact, version, libraries);
    }

    String name() {
        return group + ":" + artifact;
    }

    /// The package URL, by which vulnerability scanners look it up.
    String purl() {
        return "pkg:maven/" + group + "/" + artifact + (version.isEmpty() ? "" : "@" + version);
    }
}
