package concord.core.value;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.DateDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.DateSerializer;
import java.io.IOException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Date;

/// Reads a `java.sql.Date` as the local date that it is written as, and keeps all digits of a
/// `Timestamp`. Jackson takes the date for midnight in UTC, and rounds to milliseconds.
///
/// A field with a `@JsonFormat` gets Jackson's own converter. A runtime may lack `java.sql`, so
/// only the nested classes refer to it.
@SuppressWarnings("JavaUtilDate") // applications store them
final class SqlTimes {

    private static final int NANOS_PER_MILLI = 1_000_000;

    private SqlTimes() {}

    /// Returns the converters, or none without `java.sql`.
    static SimpleModule module() {
        SimpleModule module = new SimpleModule("sql-times");
        try {
            return Present.addTo(module);
        } catch (NoClassDefFoundError | IllegalAccessError absent) {
            return module;
        }
    }

    /// Whether two dates, of which one is a subclass of `Date`, are the same.
    static boolean areSame(Date put, Date read) {
        return Present.areSame(put, read);
    }

    private static final class Present {

        static SimpleModule addTo(SimpleModule module) {
            return module.addDeserializer(java.sql.Date.class, new DateReader())
                    .addDeserializer(Timestamp.class, new TimestampReader())
                    .addSerializer(Timestamp.class, new TimestampWriter());
        }

        /// A `java.sql.Date` is a day and a `Time` is a time of day, whatever else they carry.
        static boolean areSame(Date put, Date read) {
            if (put instanceof java.sql.Date one && read instanceof java.sql.Date other) {
                return one.toLocalDate().equals(other.toLocalDate());
            }
            if (put instanceof java.sql.Time one && read instanceof java.sql.Time other) {
                return one.toLocalTime().equals(other.toLocalTime());
            }
            return put.getTime() == read.getTime() && belowMillis(put) == belowMillis(read);
        }

        static int belowMillis(Date date) {
            return date instanceof Timestamp exact ? exact.getNanos() % NANOS_PER_MILLI : 0;
        }
    }

    private static final class DateReader extends DateDeserializers.SqlDateDeserializer {

        private static final long serialVersionUID = 1L;

        @Override
        public java.sql.Date deserialize(JsonParser json, DeserializationContext context)
                throws IOException {
            try {
                return java.sql.Date.valueOf(LocalDate.parse(text(json)));
            } catch (DateTimeParseException otherForm) {
                return super.deserialize(json, context);
            }
        }
    }

    private static final class TimestampReader extends DateDeserializers.TimestampDeserializer {

        private static final long serialVersionUID = 1L;

        @Override
        public Timestamp deserialize(JsonParser json, DeserializationContext context)
                throws IOException {
            String text = text(json);
            Timestamp read = super.deserialize(json, context);
            try {
                read.setNanos(OffsetDateTime.parse(text).getNano());
            } catch (DateTimeParseException otherForm) {
                // it has no more digits than Jackson has read
            }
            return read;
        }
    }

    private static String text(JsonParser json) throws IOException {
        return json.hasToken(JsonToken.VALUE_STRING) ? json.getText() : "";
    }

    private static final class TimestampWriter extends DateSerializer {

        private static final long serialVersionUID = 1L;

        @Override
        public void serialize(Date date, JsonGenerator json, SerializerProvider provider)
                throws IOException {
            if (Present.belowMillis(date) == 0) {
                super.serialize(date, json, provider);
            } else {
                json.writeString(date.toInstant().toString());
            }
        }
    }
}
