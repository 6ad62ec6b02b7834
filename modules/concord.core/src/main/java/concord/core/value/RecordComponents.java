package concord.core.value;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.impl.SetterlessProperty;
import com.fasterxml.jackson.databind.introspect.AccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Makes a record's components its whole state. Its other getters are still written, since queries
/// may use them, but they neither replace a component nor add to one.
final class RecordComponents {

    private RecordComponents() {}

    /// Keeps `getCents()` from being written in place of `cents()`.
    static final class Naming extends DefaultAccessorNamingStrategy.Provider {

        private static final long serialVersionUID = 1L;

        @Override
        public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass record) {
            return new DefaultAccessorNamingStrategy.RecordNaming(config, record) {
                @Override
                public @Nullable String findNameForRegularGetter(
                        AnnotatedMethod method, String name) {
                    return unlessHiding(name, super.findNameForRegularGetter(method, name));
                }

                @Override
                public @Nullable String findNameForIsGetter(AnnotatedMethod method, String name) {
                    return unlessHiding(name, super.findNameForIsGetter(method, name));
                }

                private @Nullable String unlessHiding(String method, @Nullable String property) {
                    return _fieldNames.contains(property) && !method.equals(property)
                            ? null
                            : property;
                }
            };
        }
    }

    /// Keeps Jackson from adding elements to the collection that a getter returns.
    static final class Reading extends BeanDeserializerModifier {

        private static final long serialVersionUID = 1L;

        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config,
                BeanDescription bean,
                BeanDeserializerBuilder builder) {
            if (bean.isRecordType()) {
                List<SettableBeanProperty> all = new ArrayList<>();
                builder.getProperties().forEachRemaining(all::add);
                all.stream()
                        .filter(SetterlessProperty.class::isInstance)
                        .forEach(it -> builder.removeProperty(it.getFullName()));
            }
            return builder;
        }
    }
}
