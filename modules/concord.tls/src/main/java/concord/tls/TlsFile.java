package concord.tls;

import java.nio.file.Path;

/// A file configured by a setting.
///
/// @param setting the name of the setting, for error messages
/// @param path the file
public record TlsFile(String setting, Path path) {

    /// Returns the form used in messages: `tls.cert /etc/concord/cert.pem`.
    @Override
    public String toString() {
        return setting + " " + path;
    }
}
