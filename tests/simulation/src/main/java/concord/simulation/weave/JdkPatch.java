package concord.simulation.weave;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Writes a patch for `java.base`: the kernel, and copies of the running JDK's classes that call
/// it. The JDK's executors, locks and futures then work in virtual time as they are.
public final class JdkPatch {

    private static final String HOOKS = "kernel/JdkHooks";
    private static final String KERNEL = "concord/simulation/kernel";
    private static final ClassDesc CONTINUATION = ClassDesc.of("jdk.internal.vm.Continuation");
    private static final String REWRITTEN =
            "(java/(util/concurrent/.*|lang/(Thread|ThreadBuilders|VirtualThread|invoke/MethodType|ref/(Cleaner|Reference))|time/Clock.*"
                    + "|security/SecureRandom|nio/file/Files|util/(Timer|TimerThread|Date|Random|ImmutableCollections))"
                    + "|jdk/internal/(vm/ThreadContainers|ref/(Cleaner|PhantomCleanable)))\\.class";

    private JdkPatch() {}

    /// Fills a directory, and returns the options of a JVM that uses it.
    public static List<String> write(Path patch) throws IOException {
        Weaver weaver = rules();
        Path base = Path.of(URI.create("jrt:/java.base"));
        try (Stream<Path> all = Files.walk(base)) {
            for (String name :
                    all.map(it -> base.relativize(it).toString())
                            .filter(java.util.regex.Pattern.compile(REWRITTEN).asMatchPredicate())
                            .toList()) {
                Optional<byte[]> woven = weaver.weave(Files.readAllBytes(base.resolve(name)));
                if (woven.isPresent()) {
                    write(
                            patch.resolve(name),
                            name.equals("java/lang/Thread.class")
                                    ? withTwin(woven.get())
                                    : woven.get());
                }
            }
        }
        for (String name :
                List.of(
                        "Internals",
                        "JdkHooks",
                        "Monitors",
                        "Scheduler",
                        "Scheduler$Event",
                        "SimulatedProcess",
                        "Task",
                        "Watchdog")) {
            write(
                    patch.resolve(KERNEL, name + ".class"),
                    Weaver.classFile(KERNEL + "/" + name).orElseThrow());
        }
        return List.of(
                "--patch-module=java.base=" + patch,
                "--add-exports=java.base/concord.simulation.kernel=ALL-UNNAMED");
    }

    private static void write(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.write(file, content);
    }

    private static byte[] withTwin(byte[] thread) {
        return ClassFile.of()
                .transformClass(
                        ClassFile.of().parse(thread),
                        ClassTransform.endHandler(
                                it -> it.withField("twin", ClassDesc.of("java.lang.Thread"), 0)));
    }

    private static Weaver rules() {
        Weaver weaver = new Weaver(false);
        weaver.redirect("java/lang/System", HOOKS, "nanoTime", "currentTimeMillis");
        Map.of(
                        "java/time/Clock.currentInstant", "instant",
                        "java/lang/Thread.start", "start",
                        "java/lang/ThreadBuilders.newVirtualThread", "newVirtualThread",
                        "java/lang/VirtualThread.schedule", "schedule",
                        "java/lang/ref/Cleaner.register", "register",
                        "java/util/concurrent/ForkJoinPool.execute", "execute",
                        "java/util/concurrent/CompletableFuture.arrangeTimeout", "arrangeTimeout",
                        "java/util/concurrent/ThreadLocalRandom.nextSeed", "randomLong",
                        "java/util/Random.next", "randomBits",
                        "java/security/SecureRandom.nextBytes", "randomBytes")
                .forEach((method, hook) ->
                        weaver.divert(method, HOOKS + ".isSimulated", HOOKS + "." + hook));
        weaver.divert("java/lang/Thread.interrupt", HOOKS + ".hasTwin", HOOKS + ".interrupt");
        weaver.divert("java/nio/file/Files.provider", HOOKS + ".isOnDisk", HOOKS + ".disks");
        Hook twin = Hook.of(HOOKS + ".twin");
        for (String method :
                List.of(
                        "lang/Thread.isInterrupted",
                        "lang/Thread.isAlive",
                        "lang/Thread.join",
                        "lang/Thread.getState",
                        "util/concurrent/locks/LockSupport.unpark")) {
            weaver.atEntry(
                    "java/" + method,
                    code -> {
                        twin.callWithArguments(code);
                        code.astore(0);
                    });
        }
        weaver.skip("java/lang/VirtualThread.unblockVirtualThreads");
        // These take monitors that the collector's real threads take too. A pinned thread waits for
        // one without a step.
        for (String method :
                List.of(
                        "java/lang/ref/Reference.enqueue",
                        "jdk/internal/ref/Cleaner.create",
                        "jdk/internal/ref/Cleaner.clean",
                        "jdk/internal/ref/PhantomCleanable.<init>",
                        "jdk/internal/ref/PhantomCleanable.clean",
                        "jdk/internal/ref/PhantomCleanable.clear")) {
            weaver.atEntry(method, code -> code.invokestatic(CONTINUATION, "pin", MTD_void));
            weaver.atExit(method, code -> code.invokestatic(CONTINUATION, "unpin", MTD_void));
        }
        // It would be the thread's id, which depends on earlier seeds. All identity hashes are 1.
        weaver.returns("java/lang/VirtualThread.hashCode", CodeBuilder::iconst_1);
        // Lambdas are linked through a table of these types, which is slow with equal hashes.
        Weaver.Code hashOfName =
                code ->
                        code.invokevirtual(CD_Class, "getName", MethodTypeDesc.of(CD_String))
                                .invokevirtual(CD_String, "hashCode", MethodTypeDesc.of(CD_int));
        weaver.in(
                "java/lang/invoke/MethodType",
                (method, it) ->
                        method.endsWith(".hashCode") && it instanceof InvokeInstruction
                                ? hashOfName
                                : null);
        // Only thread dumps read this registry, which is slow when all identity hashes are equal.
        weaver.returns("jdk/internal/vm/ThreadContainers.registerContainer", code -> code.aload(0));
        // A queue spins through the last microsecond of a wait, and here no time would pass.
        weaver.in(
                "java/util/concurrent/LinkedTransferQueue.*",
                (_, it) ->
                        it instanceof ConstantInstruction limit
                                        && limit.constantValue().equals(1024L)
                                ? CodeBuilder::lconst_0
                                : null);
        weaver.in(
                "java/util/concurrent/.*",
                (_, it) ->
                        it instanceof InvokeInstruction call
                                        && call.name().equalsString("onSpinWait")
                                ? _ -> {}
                                : null);
        // The order of Set.of and Map.of.
        weaver.in(
                "java/util/ImmutableCollections",
                (_, it) ->
                        it instanceof InvokeInstruction call && call.name().equalsString("nanoTime")
                                ? CodeBuilder::lconst_1
                                : null);
        return weaver;
    }
}
