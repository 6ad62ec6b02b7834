package concord.tls;

import concord.core.ConcordException;
import concord.core.spi.Typed;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The blocks of a PEM file (RFC 7468). Surrounding text is ignored.
final class PemFile {

    private static final Pattern BLOCK =
            Pattern.compile("(?s)-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----");

    /// Far above any certificate chain; keeps a wrongly configured file from exhausting memory.
    private static final long MAX_BYTES = 1 << 20;

    /// @param label the block type, such as `CERTIFICATE`
    /// @param body the Base64 content
    record Block(String label, String body) {}

    private final TlsFile file;
    private final List<Block> blocks;

    private PemFile(TlsFile file, List<Block> blocks) {
        this.file = file;
        this.blocks = blocks;
    }

    /// Reads a configured file.
    ///
    /// @throws ConcordException.OpenFailed if it is missing or unreadable
    static PemFile read(TlsFile file) {
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(text(file));
        while (matcher.find()) {
            blocks.add(new Block(matcher.group(1), matcher.group(2)));
        }
        return new PemFile(file, blocks);
    }

    private static String text(TlsFile file) {
        Path path = file.path();
        try {
            if (Files.size(path) > MAX_BYTES) {
                throw failure(file, "is larger than 1 MiB, too large for a PEM file", null);
            }
            return text(Files.readAllBytes(path));
        } catch (NoSuchFileException e) {
            throw failure(file, "does not exist; check the path", e);
        } catch (AccessDeniedException e) {
            throw failure(
                    file,
                    "cannot be read: permission denied; change its owner or mode so that the user"
                            + " that runs Concord can read it",
                    e);
        } catch (IOException e) {
            boolean hasReason = e instanceof FileSystemException f && f.getReason() != null;
            throw failure(
                    file,
                    "cannot be read: "
                            + (hasReason
                                    ? ((FileSystemException) e).getReason()
                                    : String.valueOf(e.getMessage())),
                    e);
        }
    }

    private static String text(byte[] bytes) {
        try {
            return Typed.decoded(bytes);
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1); // any bytes may surround a block
        }
    }

    List<Block> blocks() {
        return blocks;
    }

    Path path() {
        return file.path();
    }

    /// The bytes of a block.
    byte[] decoded(Block block) {
        try {
            return Base64.getMimeDecoder().decode(block.body().strip());
        } catch (IllegalArgumentException e) {
            throw failure(
                    "is damaged: its " + block.label() + " is not valid Base64: " + e.getMessage(),
                    e);
        }
    }

    /// Creates the exception for an unusable file.
    ///
    /// @param why completes "raft.tls.cert /the/file …"
    ConcordException.OpenFailed failure(String why, @Nullable Throwable cause) {
        return failure(file, why, cause);
    }

    private static ConcordException.OpenFailed failure(
            TlsFile file, String why, @Nullable Throwable cause) {
        return new ConcordException.OpenFailed(file + " " + why, cause);
    }
}
