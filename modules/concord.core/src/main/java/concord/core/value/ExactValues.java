package concord.core.value;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.EnumDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.ReferenceType;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Refuses the values that Jackson would bend to fit a type: `0.5` or `""` as an `int`, `200` as a
/// `byte`, `2` as a `boolean` or an enum. Its own switches would also refuse `5.0` and a missing
/// field.
final class ExactValues extends BeanDeserializerModifier {

    private static final long serialVersionUID = 1L;

    @Override
    public JsonDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
        // BeanDescription does not distinguish Long from long.
        Class<?> type = plain.handledType();
        return type != null && type.getPackageName().startsWith("java.") && type != Object.class
                ? new Scalar(plain, type)
                : plain;
    }

    @Override
    public JsonDeserializer<?> modifyReferenceDeserializer(
            DeserializationConfig config,
            ReferenceType type,
            BeanDescription bean,
            JsonDeserializer<?> plain) {
        return type.getContentType().isPrimitive() ? new Scalar(plain, type.getRawClass()) : plain;
    }

    @Override
    public JsonDeserializer<?> modifyArrayDeserializer(
            DeserializationConfig config,
            ArrayType type,
            BeanDescription bean,
            JsonDeserializer<?> plain) {
        Class<?> element = type.getContentType().getRawClass();
        return element.isPrimitive() && element != char.class ? new Array(plain, element) : plain;
    }

    @Override
    public JsonDeserializer<?> modifyEnumDeserializer(
            DeserializationConfig config,
            JavaType type,
            BeanDescription bean,
            JsonDeserializer<?> plain) {
        return plain instanceof EnumDeserializer
                        && bean.findJsonValueAccessor() == null
                        && !isDeliberate(bean.findExpectedFormat())
                ? new Scalar(plain, type.getRawClass())
                : plain;
    }

    /// Whether an application has said itself how an enum is read.
    private static boolean isDeliberate(JsonFormat.Value format) {
        return format.getShape().isNumeric()
                || format.getShape() == JsonFormat.Shape.ARRAY
                || Boolean.TRUE.equals(
                        format.getFeature(JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL));
    }

    private static final class Scalar extends DelegatingDeserializer {

        private static final long serialVersionUID = 1L;

        private final Class<?> type;

        Scalar(JsonDeserializer<?> plain, Class<?> type) {
            super(plain);
            this.type = type;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
            return new Scalar(plain, type);
        }

        @Override
        public JsonDeserializer<?> createContextual(
                DeserializationContext context, @Nullable BeanProperty property)
                throws JsonMappingException {
            JsonDeserializer<?> exact = super.createContextual(context, property);
            JsonFormat.Value format = findFormatOverrides(context, property, type);
            return format.hasPattern() || (type.isEnum() && isDeliberate(format))
                    ? exact.getDelegatee()
                    : exact;
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context)
                throws IOException {
            JsonToken token = json.currentToken();
            if (token == null || !token.isScalarValue() || type == String.class) {
                return super.deserialize(json, context);
            }
            String text = json.getText();
            Object read = super.deserialize(json, context);
            if (read == null || !isExact(token, text, read)) {
                throw misfit(context, token == JsonToken.VALUE_STRING ? '"' + text + '"' : text);
            }
            return read;
        }

        /// A number or a boolean has no type id.
        @Override
        public Object deserializeWithType(
                JsonParser json, DeserializationContext context, TypeDeserializer types)
                throws IOException {
            return type.isPrimitive()
                    ? deserialize(json, context)
                    : super.deserializeWithType(json, context, types);
        }

        @SuppressWarnings("EnumOrdinal") // Jackson reads it
        private boolean isExact(JsonToken token, String whole, Object read) {
            String text = whole.strip();
            return switch (read) {
                case Boolean flag ->
                        text.equalsIgnoreCase(flag.toString()) || text.equals(flag ? "1" : "0");
                case Character letter ->
                        token == JsonToken.VALUE_STRING && whole.equals(letter.toString());
                case Enum<?> constant ->
                        !text.equals(String.valueOf(constant.ordinal())) || isNamed(constant);
                case Double number -> isRounded(token, text, number);
                case Float number -> isRounded(token, text, number);
                case OptionalDouble number ->
                        number.isPresent() && isRounded(token, text, number.getAsDouble());
                case OptionalInt number -> number.isPresent() && isSame(text, number.getAsInt());
                case OptionalLong number -> number.isPresent() && isSame(text, number.getAsLong());
                case LocalDate date -> !text.contains("T");
                case BigDecimal number -> true;
                case BigInteger number -> isSame(text, new BigDecimal(number));
                case Number number -> type == Number.class || isSame(text, number.longValue());
                default -> true;
            };
        }

        /// Whether an annotation calls a constant by its own index.
        private static boolean isNamed(Enum<?> constant) {
            try {
                return constant.getDeclaringClass()
                                .getField(constant.name())
                                .getAnnotations()
                                .length
                        > 0;
            } catch (NoSuchFieldException e) {
                return false;
            }
        }

        private static boolean isSame(String text, long number) {
            return text.equals(Long.toString(number)) || isSame(text, BigDecimal.valueOf(number));
        }

        private static boolean isSame(String text, BigDecimal number) {
            return decimal(text).filter(it -> it.compareTo(number) == 0).isPresent();
        }

        /// Only a string, such as `"NaN"`, may stand for what is not finite.
        private static boolean isRounded(JsonToken token, String text, double number) {
            if (Double.isFinite(number)) {
                return number != 0 || isSame(text, BigDecimal.ZERO);
            }
            return token == JsonToken.VALUE_STRING && decimal(text).isEmpty();
        }

        private static Optional<BigDecimal> decimal(String text) {
            try {
                return Optional.of(new BigDecimal(text));
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        }

        @Override
        public @Nullable Object getNullValue(DeserializationContext context)
                throws JsonMappingException {
            if (type.isPrimitive()) {
                throw misfit(context, "null");
            }
            return super.getNullValue(context);
        }

        @Override
        public @Nullable Object getAbsentValue(DeserializationContext context)
                throws JsonMappingException {
            return getDelegatee().getAbsentValue(context);
        }

        private JsonMappingException misfit(DeserializationContext context, String value) {
            return JsonMappingException.from(
                    context, "the type " + type.getSimpleName() + " cannot hold " + value);
        }
    }

    /// Checks each element, which Jackson reads without the deserializer of its type.
    private static final class Array extends DelegatingDeserializer {

        private static final long serialVersionUID = 1L;

        private final Class<?> element;

        Array(JsonDeserializer<?> plain, Class<?> element) {
            super(plain);
            this.element = element;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
            return new Array(plain, element);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context)
                throws IOException {
            if (!json.isExpectedStartArrayToken()) {
                return super.deserialize(json, context);
            }
            JsonDeserializer<Object> exact =
                    context.findNonContextualValueDeserializer(context.constructType(element));
            List<Object> elements = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                elements.add(
                        json.hasToken(JsonToken.VALUE_NULL)
                                ? exact.getNullValue(context)
                                : exact.deserialize(json, context));
            }
            Object array = java.lang.reflect.Array.newInstance(element, elements.size());
            for (int i = 0; i < elements.size(); i++) {
                java.lang.reflect.Array.set(array, i, elements.get(i));
            }
            return array;
        }
    }
}
