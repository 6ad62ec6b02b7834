package concord.image;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/// Removes the symbol tables of an image's Linux libraries, as `strip` would, which not every
/// machine has. They take 5 MB, and only debuggers and crash reports read them.
///
/// ```
/// java -m concord.image/concord.image.SymbolTables IMAGE
/// ```
public final class SymbolTables {

    /// The first six bytes of a little-endian file in 64-bit ELF.
    private static final byte[] ELF = {0x7f, 'E', 'L', 'F', 2, 1};

    // Offsets in the file's header and in a section's, and two constants, named as in elf(5).
    private static final int E_SHOFF = 0x28;
    private static final int E_SHENTSIZE = 0x3a;
    private static final int E_SHNUM = 0x3c;
    private static final int SH_TYPE = 0x04;
    private static final int SH_FLAGS = 0x08;
    private static final int SH_OFFSET = 0x18;
    private static final int SH_SIZE = 0x20;
    private static final int SH_LINK = 0x28;
    private static final int SHT_SYMTAB = 2;
    private static final int SHF_ALLOC = 2;

    private SymbolTables() {}

    /// Rewrites the libraries in place.
    public static void main(String[] arguments) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(arguments[0], "lib"))) {
            for (Path library : files.filter(it -> it.toString().endsWith(".so")).toList()) {
                Files.write(library, stripped(Files.readAllBytes(library)));
            }
        }
    }

    /// Cuts out the symbols and their names. A file with another layout stays as it is.
    private static byte[] stripped(byte[] file) {
        if (!Arrays.equals(file, 0, ELF.length, ELF, 0, ELF.length)) {
            return file;
        }
        ByteBuffer elf = ByteBuffer.wrap(file.clone()).order(ByteOrder.LITTLE_ENDIAN);
        int table = Math.toIntExact(elf.getLong(E_SHOFF));
        int[] sections = new int[elf.getShort(E_SHNUM)];
        int size = elf.getShort(E_SHENTSIZE);
        Arrays.setAll(sections, index -> table + index * size);
        int symbols =
                Arrays.stream(sections)
                        .filter(section -> elf.getInt(section + SH_TYPE) == SHT_SYMTAB)
                        .findFirst()
                        .orElse(-1);
        if (symbols < 0) {
            return file;
        }
        int names = sections[elf.getInt(symbols + SH_LINK)];
        int from = Math.toIntExact(elf.getLong(symbols + SH_OFFSET));
        long length = elf.getLong(symbols + SH_SIZE) + elf.getLong(names + SH_SIZE);
        int cut = Math.toIntExact(length & -8); // keeps what follows aligned
        if (elf.getLong(names + SH_OFFSET) != from + elf.getLong(symbols + SH_SIZE)
                || table < from) {
            return file;
        }
        elf.put(symbols, new byte[size]).put(names, new byte[size]);
        for (int section : sections) {
            long offset = elf.getLong(section + SH_OFFSET);
            if (offset > from) {
                if ((elf.getLong(section + SH_FLAGS) & SHF_ALLOC) != 0) {
                    return file;
                }
                elf.putLong(section + SH_OFFSET, offset - cut);
            }
        }
        elf.putLong(E_SHOFF, table - cut);
        System.arraycopy(elf.array(), from + cut, elf.array(), from, file.length - from - cut);
        return Arrays.copyOf(elf.array(), file.length - cut);
    }
}
