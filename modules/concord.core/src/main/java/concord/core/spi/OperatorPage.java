package concord.core.spi;

import java.io.IOException;
import java.io.Writer;
import java.util.Optional;

/// A page for operators, such as a member's metrics. The HTTP server serves it to every caller that
/// may read the status.
public interface OperatorPage {

    /// The path, such as `/metrics`.
    String path();

    /// Chooses the media type of the response.
    ///
    /// @param accepted the request's `Accept` header
    String mediaType(Optional<String> accepted);

    /// Writes the current content. Called concurrently.
    ///
    /// @param mediaType a result of [#mediaType]
    /// @throws IOException from the writer
    void write(Writer writer, String mediaType) throws IOException;
}
