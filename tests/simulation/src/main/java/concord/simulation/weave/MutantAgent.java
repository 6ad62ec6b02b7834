package concord.simulation.weave;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Replaces one class by its [Mutant]. It is the only other class in its jar.
public final class MutantAgent implements ClassFileTransformer {

    static final String CLASS_FILE = "mutant.bin";

    private final byte[] mutated;
    private final String type;

    private MutantAgent(byte[] mutated) {
        this.mutated = mutated;
        this.type = ClassFile.of().parse(mutated).thisClass().asInternalName();
    }

    public static void premain(@Nullable String options, Instrumentation jvm) throws IOException {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(CLASS_FILE)) {
            jvm.addTransformer(new MutantAgent(Objects.requireNonNull(in).readAllBytes()));
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] original) {
        return type.equals(name) ? mutated.clone() : null;
    }
}
