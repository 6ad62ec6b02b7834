package concord.simulation.weave;

import static concord.simulation.weave.ProgramRules.CORE;
import static concord.simulation.weave.ProgramRules.RAFT;
import static concord.simulation.weave.ProgramRules.RATIS;
import static concord.simulation.weave.ProgramRules.SERVER;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A sample of all mutants of the classes that safety rests on. Each has its place in a random
/// order as its number.
public record Mutants(SortedMap<Integer, Mutant> byNumber) {

    /// By package. Nested classes are included.
    private static final Map<String, String> CLASSES =
            Map.ofEntries(
                    Map.entry(
                            RAFT + "replication/commit/",
                            "Backlog Batch Completion GroupCommitter InFlightBatches Router"),
                    Map.entry(
                            RAFT + "replication/net/",
                            "Appender AppendReceiver AppendStreams CommitNotices DueEntries FastPath Followers InFlightAppends Pacer RaftCalls"),
                    Map.entry(RAFT + "replication/server/", "LeaderLog"),
                    Map.entry(
                            RAFT + "replication/read/",
                            "AppliedIndex ReadBarrier ReadIndexQuery RequestCoalescer TermCheck"),
                    Map.entry(RAFT + "replication/apply/", "LogClock LogMachine"),
                    Map.entry(RAFT + "disk/log/", "SegmentScan SyncedIndex TailRepair"),
                    Map.entry(RAFT + "disk/directory/", "Identity"),
                    Map.entry(RAFT + "disk/verdict/", "GroupRules LogRules"),
                    Map.entry(
                            RAFT + "identity/",
                            "Challengers Claim Decision StartInquiry StaleCopyDetector"),
                    Map.entry(RAFT + "membership/members/", "ClockSync"),
                    Map.entry(CORE + "hold/", "Mirror Place QueueCopy QueueMirror"),
                    Map.entry(CORE + "machine/", "Deadlines Expiry Leases Sessions"),
                    Map.entry(
                            CORE + "recipe/",
                            "FencedLock ForeignStore KeptLease KeptPlace KeyWatch OwnStore Revocation SharedQueue Updates Waiters WaiterStep"),
                    Map.entry(
                            SERVER,
                            "CommitHooks ConfigurationHooks DirectLog HistoryHooks MemberHooks UpdaterHooks VoteHooks"),
                    Map.entry(RATIS + "server/raftlog/segmented/", "WorkerHooks"));

    private static final Hook IS_ON = Hook.of("weave/MutantSwitch.isOn");

    /// All mutants, in the order that a seed gives them. A change of the code moves only the
    /// mutants of the changed methods.
    public static List<Mutant> all(long seed) {
        return CLASSES.entrySet().stream()
                .flatMap(it -> Stream.of(it.getValue().split(" ")).map(name -> it.getKey() + name))
                .flatMap(Mutants::withNested)
                .flatMap(type -> type.methods().stream().flatMap(it -> of(type, it).stream()))
                .sorted(Comparator.comparingLong(it -> rank(it, seed)))
                .toList();
    }

    /// The numbers of the mutants in some classes, which are named without their packages.
    public static List<Integer> numbersIn(List<String> classes, long seed) {
        List<Mutant> all = classes.isEmpty() ? List.of() : all(seed);
        return IntStream.rangeClosed(1, all.size())
                .filter(it -> classes.contains(all.get(it - 1).type().replaceAll(".*/|\\$.*", "")))
                .boxed()
                .toList();
    }

    private static long rank(Mutant mutant, long seed) {
        String name = mutant.type() + mutant.method() + mutant.position() + mutant.rule();
        return new SplittableRandom((seed << Integer.SIZE) + name.hashCode()).nextLong();
    }

    /// Takes the mutants with these numbers, which count from 1.
    public static Mutants sample(long seed, List<Integer> numbers) {
        List<Mutant> all = numbers.isEmpty() ? List.of() : all(seed);
        SortedMap<Integer, Mutant> chosen = new TreeMap<>();
        numbers.stream()
                .filter(it -> 1 <= it && it <= all.size())
                .forEach(it -> chosen.put(it, all.get(it - 1)));
        return new Mutants(chosen);
    }

    private static Stream<ClassModel> withNested(String name) {
        ClassModel type =
                ClassFile.of()
                        .parse(
                                Weaver.classFile(name)
                                        .orElseThrow(() ->
                                                new IllegalArgumentException(
                                                        "the simulator mutates "
                                                                + name
                                                                + ", which does not exist; update its list")));
        return Stream.concat(
                Stream.of(type),
                type.findAttribute(Attributes.nestMembers()).stream()
                        .flatMap(it -> it.nestMembers().stream())
                        .flatMap(it -> withNested(it.asInternalName())));
    }

    private static String name(MethodModel method) {
        return method.methodName().stringValue() + method.methodType();
    }

    /// Class initializers run only once. Assertions and log calls are no part of the behaviour.
    private static List<Mutant> of(ClassModel type, MethodModel method) {
        List<Mutant> found = new ArrayList<>();
        List<CodeElement> code = method.code().map(CodeModel::elementList).orElse(List.of());
        List<Instruction> all =
                code.stream()
                        .filter(Instruction.class::isInstance)
                        .map(Instruction.class::cast)
                        .toList();
        int position = -1;
        int line = 0;
        boolean isAssertion = false;
        for (CodeElement element : code) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof Instruction it) {
                Opcode next =
                        ++position + 1 < all.size() ? all.get(position + 1).opcode() : Opcode.NOP;
                isAssertion =
                        (isAssertion && it.opcode() != Opcode.ATHROW)
                                || (it instanceof FieldInstruction field
                                        && field.name().equalsString("$assertionsDisabled"));
                String detail =
                        it instanceof InvokeInstruction call
                                ? call.name().stringValue()
                                : it.opcode().name();
                if (!isAssertion
                        && !detail.matches("log|requireNonNull")
                        && !method.methodName().equalsString("<clinit>")) {
                    for (Mutant.Rule rule : Mutant.Rule.of(it, next).toList()) {
                        found.add(
                                new Mutant(
                                        type.thisClass().asInternalName(),
                                        name(method),
                                        position,
                                        line,
                                        rule,
                                        detail));
                    }
                }
            }
        }
        return found;
    }

    /// Returns a class file with its mutants.
    byte[] weave(String type, byte[] original) {
        return weave(type, original, number -> code -> IS_ON.call(code.loadConstant(number)));
    }

    /// Writes a Java agent that turns a mutant on, so that any test can try it.
    public void writeAgent(int number, Path jar) throws IOException {
        String type = Objects.requireNonNull(byNumber.get(number)).type();
        byte[] mutated =
                weave(
                        type,
                        Weaver.classFile(type).orElseThrow(),
                        each -> code -> code.loadConstant(each == number ? 1 : 0));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", MutantAgent.class.getName());
        String agent = MutantAgent.class.getName().replace('.', '/');
        try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new JarEntry(agent + ".class"));
            out.write(Weaver.classFile(agent).orElseThrow());
            out.putNextEntry(new JarEntry(MutantAgent.CLASS_FILE));
            out.write(mutated);
        }
    }

    private byte[] weave(String type, byte[] original, IntFunction<Weaver.Code> isOn) {
        if (byNumber.values().stream().noneMatch(it -> it.type().equals(type))) {
            return original;
        }
        return Weaver.FILES.transformClass(
                Weaver.FILES.parse(original),
                (out, part) -> {
                    if (part instanceof MethodModel method) {
                        MethodTransform mutation =
                                (builder, element) -> {
                                    if (element instanceof CodeModel body) {
                                        builder.withCode(
                                                it -> write(it, type, name(method), body, isOn));
                                    } else {
                                        builder.with(element);
                                    }
                                };
                        out.transformMethod(method, mutation);
                    } else {
                        out.with(part);
                    }
                });
    }

    private void write(
            CodeBuilder code,
            String type,
            String method,
            CodeModel body,
            IntFunction<Weaver.Code> isOn) {
        int position = 0;
        for (CodeElement element : body) {
            if (!(element instanceof Instruction original)) {
                code.with(element);
                continue;
            }
            Label end = code.newLabel();
            for (Map.Entry<Integer, Mutant> it : byNumber.entrySet()) {
                Mutant mutant = it.getValue();
                if (mutant.position() == position
                        && mutant.type().equals(type)
                        && mutant.method().equals(method)) {
                    mutant.write(code, original, isOn.apply(it.getKey()), end);
                }
            }
            code.with(original).labelBinding(end);
            position++;
        }
    }
}
