package concord.core.model;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Generates the source of classes such as applications store: records, beans and immutable classes
/// that nest each other, some with a field that Jackson gets wrong.
///
/// Each class is nested in `Shapes`, has an `int id`, shows its class and all fields in `toString`,
/// and makes a random object with `make(RandomGenerator)`.
public final class Shapes {

    /// The name of each field that may not survive a put.
    public static final String FLAWED = "flawed";

    /// A type, and an expression that makes a value of it from the generator `r`.
    ///
    /// @param isSound whether every such value must be accepted
    public record Shape(String type, String make, boolean isSound) {}

    private record Field(String name, Shape shape) {}

    private static final List<Shape> SCALARS =
            List.of(
                    new Shape("Integer", "r.nextInt()", true),
                    new Shape("Long", "r.nextLong()", true),
                    new Shape("Double", "r.nextGaussian()", true),
                    new Shape("Boolean", "r.nextBoolean()", true),
                    new Shape(
                            "String",
                            "\"\\uff0c\\n\" + Character.toString(0x1f600 + r.nextInt(9))",
                            true),
                    new Shape(
                            "java.math.BigDecimal",
                            "java.math.BigDecimal.valueOf(r.nextLong(), 3)",
                            true),
                    new Shape("UUID", "new UUID(r.nextLong(), r.nextLong())", true),
                    new Shape("DayOfWeek", "DayOfWeek.of(r.nextInt(1, 8))", true),
                    new Shape("Duration", "Duration.ofNanos(r.nextLong())", true),
                    new Shape("ZonedDateTime", "at(r).atZone(ZoneId.of(\"Europe/Berlin\"))", true),
                    new Shape("java.sql.Timestamp", "java.sql.Timestamp.from(at(r))", true),
                    new Shape(
                            "java.sql.Date",
                            "java.sql.Date.valueOf(LocalDate.ofEpochDay(r.nextInt(99_999)))",
                            true));

    private final RandomGenerator random;
    private final List<Shape> classes = new ArrayList<>();
    private final StringBuilder source = new StringBuilder();

    /// Generates a number of classes.
    public Shapes(RandomGenerator random, int count) {
        this.random = random;
        while (classes.size() < count) {
            add("C" + classes.size());
        }
    }

    public List<Shape> classes() {
        return classes;
    }

    /// The file `Shapes.java`.
    public String source() {
        return """
        import com.fasterxml.jackson.annotation.*;
        import java.time.*;
        import java.util.*;
        import java.util.random.RandomGenerator;
        public class Shapes {
        static Instant at(RandomGenerator r) {
            return Instant.ofEpochSecond(r.nextInt(0, Integer.MAX_VALUE), r.nextInt(1_000_000_000));
        }
        %s}
        """
                .formatted(source);
    }

    private Shape any() {
        // Only early classes are nested, so that objects stay small.
        Shape inner =
                classes.isEmpty() || random.nextInt(3) > 0
                        ? SCALARS.get(random.nextInt(SCALARS.size()))
                        : classes.get(random.nextInt(Math.min(classes.size(), 12)));
        List<String> form =
                switch (random.nextInt(8)) {
                    case 0 -> List.of("List<%s>", "new ArrayList<>(List.of(%s, %<s))");
                    case 1 -> List.of("Set<%s>", "new LinkedHashSet<>(List.of(%s, %<s))");
                    case 2 -> List.of("Map<Integer, %s>", "Map.of(r.nextInt(), %s)");
                    case 3 ->
                            List.of(
                                    "Optional<%s>",
                                    "Optional.of(%s).filter(any -> r.nextBoolean())");
                    case 4 -> List.of("%s", "(r.nextBoolean() ? null : %s)");
                    default -> List.of("%s", "%s");
                };
        return new Shape(
                form.get(0).formatted(inner.type),
                form.get(1).formatted(inner.make),
                inner.isSound);
    }

    private void add(String name) {
        List<Field> fields =
                new ArrayList<>(List.of(new Field("id", new Shape("int", "r.nextInt()", true))));
        for (int left = random.nextInt(4); left > 0; left--) {
            fields.add(new Field("field" + left, any()));
        }
        String parameters = each(fields, ", ", "%1$s %2$s");
        String assignments = each(fields, "", "this.%2$s = %2$s;");
        String constructor = "%s(%s) {%s} %1$s() {}".formatted(name, parameters, assignments);
        String getters = each(fields, "", "public %1$s get%3$s() { return %2$s; }");
        int kind = random.nextInt(4);
        String head = "static class " + name;
        String body =
                switch (kind) {
                    case 0 -> {
                        head = "record %s(%s)".formatted(name, parameters);
                        yield random.nextBoolean() ? "" : "public int getId() { return id / 100; }";
                    }
                    case 1 -> each(fields, "", "public %1$s %2$s;") + constructor;
                    case 2 ->
                            each(
                                            fields,
                                            "",
                                            "private %1$s %2$s; public void set%3$s(%1$s it) { %2$s = it; }")
                                    + getters
                                    + constructor;
                    default ->
                            each(fields, "", "private final %1$s %2$s;")
                                    + getters
                                    + "@JsonCreator %s(%s) {%s}"
                                            .formatted(
                                                    name,
                                                    each(
                                                            fields,
                                                            ", ",
                                                            "@JsonProperty(\"%2$s\") %1$s %2$s"),
                                                    assignments);
                };
        Extra extra = kind == 0 ? Extra.NONE : extra();
        source.append(
                """
                public %s {
                    %s %s
                    public String toString() { return getClass().getName() + "(" + %s + " " + %s + ")"; }
                    public static %s make(RandomGenerator r) { %<s it = new %<s(%s); %s return it; }
                }
                """
                        .formatted(
                                head,
                                body,
                                extra.members,
                                each(fields, " + \" \" + ", "%2$s"),
                                extra.shown,
                                name,
                                each(fields, ", ", "%4$s"),
                                extra.change));
        boolean isSound = extra.isSound && fields.stream().allMatch(it -> it.shape.isSound);
        classes.add(new Shape(name, name + ".make(r)", isSound));
    }

    /// A further field, with its accessors and a statement that sets it.
    private record Extra(String members, String change, String shown, boolean isSound) {
        static final Extra NONE = new Extra("", "", "0", true);

        static Extra flawed(String members, String change) {
            return new Extra(members, change, FLAWED, false);
        }
    }

    private Extra extra() {
        return switch (random.nextInt(16)) {
            case 0 ->
                    Extra.flawed(
                            "private int flawed; public int flawed() { return flawed; }",
                            "it.flawed = r.nextInt(2);");
            case 1 ->
                    Extra.flawed(
                            "private int flawed; public int getFlawed() { return flawed / 2; }",
                            "it.flawed = r.nextInt(3);");
            case 2 ->
                    Extra.flawed(
                            "public List<Integer> flawed = new ArrayList<>(); public List<Integer> getAll() { return flawed; }",
                            "it.flawed.add(1);");
            case 3 ->
                    Extra.flawed(
                            "public Object flawed;",
                            "it.flawed = r.nextBoolean() ? \"text\" : new int[] {1};");
            case 4 ->
                    Extra.flawed(
                            "public static class Base { public int size; public String toString() { return getClass().getName(); } }"
                                    + " public static class Sub extends Base {} public Base flawed;",
                            "it.flawed = r.nextBoolean() ? new Base() : new Sub();");
            case 5, 6 ->
                    new Extra(
                            "private boolean isOn; public boolean isOn() { return isOn; }",
                            "it.isOn = r.nextBoolean();",
                            "isOn",
                            true);
            case 7 ->
                    new Extra(
                            "private transient int cache; @JsonIgnore public int other;",
                            "it.cache = it.other = 1;",
                            "0",
                            true);
            default -> Extra.NONE;
        };
    }

    /// Formats each field's type, name, capitalized name and expression.
    private static String each(List<Field> fields, String separator, String format) {
        return fields.stream()
                .map(it ->
                        format.formatted(
                                it.shape.type,
                                it.name,
                                Character.toUpperCase(it.name.charAt(0)) + it.name.substring(1),
                                it.shape.make))
                .collect(Collectors.joining(separator));
    }
}
