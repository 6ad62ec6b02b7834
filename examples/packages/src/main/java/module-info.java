/// Loads the Debian package index into an embedded store, or into a server over HTTP.
module example.packages {
    requires concord.core;
    requires java.net.http;
}
