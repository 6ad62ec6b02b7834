package concord.core.value;

/// The first place where an object differs from what is read back for it. It quotes no value.
///
/// @param path the fields and elements that lead there, such as `.lines[0].price`
/// @param how what has happened there, and the cure
record Difference(String path, String how) {

    Difference(String how) {
        this("", how);
    }

    /// The same difference, seen from the object or container above.
    Difference below(String step) {
        return new Difference(step + path, how);
    }

    @Override
    public String toString() {
        return (path.isEmpty() ? "it" : "'" + path.substring(path.startsWith(".") ? 1 : 0) + "'")
                + " "
                + how;
    }
}
