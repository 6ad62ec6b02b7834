package concord.spring;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import jakarta.validation.constraints.Max;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;

/// An application with a bean of each shape that reads properties. A bean supplies its state.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(Shapes.Range.class)
@EnableScheduling
@Import({
    Shapes.Plain.class,
    Shapes.Mail.class,
    Shapes.Filter.class,
    Shapes.Holder.class,
    Shapes.Route.class,
    Shapes.Job.class,
    Shapes.Sale.class
})
class Shapes {

    interface Shape extends Supplier<Object> {}

    @ConfigurationProperties("range")
    record Range(@DefaultValue("1") int min) implements Shape {
        Range {
            Objects.checkIndex(min, 100);
        }

        @Override
        public Object get() {
            return min;
        }
    }

    /// Setters, nested maps and lists, and a placeholder in a file.
    @Component("plain")
    @ConfigurationProperties("plain")
    public static class Plain implements Shape {
        private @Nullable String label;
        private final Map<String, List<Integer>> routes = new TreeMap<>(Map.of("home", List.of(1)));
        private final Retry retry = new Retry();

        public @Nullable String getLabel() {
            return label;
        }

        public void setLabel(@Nullable String label) {
            this.label = label;
        }

        public Map<String, List<Integer>> getRoutes() {
            return routes;
        }

        public Retry getRetry() {
            return retry;
        }

        @Override
        public Object get() {
            return label + routes + retry.pauses;
        }
    }

    public static class Retry {
        private final List<Duration> pauses = new ArrayList<>(List.of(Duration.ofSeconds(1)));

        public List<Duration> getPauses() {
            return pauses;
        }
    }

    record Defaults(int rate) {}

    @Bean
    Defaults defaults() {
        return new Defaults(5);
    }

    /// Its default comes from an injected bean.
    @Validated
    @Component("mail")
    @ConfigurationProperties("mail")
    public static class Mail implements Shape {
        @Max(100)
        private int rate;

        @Autowired
        Mail(Defaults defaults) {
            rate = defaults.rate();
        }

        public int getRate() {
            return rate;
        }

        public void setRate(int rate) {
            this.rate = rate;
        }

        @Override
        public Object get() {
            return rate;
        }
    }

    /// It checks and derives values when it is initialized, and no two instances are quite alike.
    @Component("filter")
    @ConfigurationProperties("filter")
    public static class Filter implements Shape, InitializingBean {
        final UUID id = UUID.randomUUID();
        int initializations;
        private String regex = "a";
        private @Nullable Pattern pattern;

        public String getRegex() {
            return regex;
        }

        public void setRegex(String regex) {
            this.regex = regex;
        }

        @Override
        public void afterPropertiesSet() {
            initializations++;
            pattern = Pattern.compile(regex);
        }

        @Override
        public Object get() {
            return regex + pattern;
        }
    }

    @Bean
    @ConfigurationProperties("preset")
    Retry preset() {
        var preset = new Retry();
        preset.getPauses().add(Duration.ofHours(1));
        return preset;
    }

    /// A class of another library, with values from code.
    @Bean
    @ConfigurationProperties("pool")
    HikariConfig pool() {
        var pool = new HikariConfig();
        pool.setMaximumPoolSize(32);
        pool.setJdbcUrl("jdbc:code");
        return pool;
    }

    @Bean
    @ConfigurationProperties("db")
    HikariDataSource db() {
        var db = new HikariDataSource();
        db.setJdbcUrl("jdbc:code");
        return db;
    }

    /// Binding it twice adds its hosts twice.
    public static class Hosts implements Shape {
        private final List<String> all = new ArrayList<>();

        public void setNames(List<String> names) {
            all.addAll(names);
        }

        @Override
        public Object get() {
            return all;
        }
    }

    @Bean
    @ConfigurationProperties("hosts")
    Hosts hosts() {
        return new Hosts();
    }

    /// It derives a value from another bean, and shares its prefix with the record.
    @Component("route")
    @ConfigurationProperties("range.route")
    public static class Route extends Retry implements Shape, InitializingBean {
        private final Filter filter;
        private final ApplicationEventPublisher events;
        private String derived = "";

        @Autowired
        Route(Filter filter, ApplicationEventPublisher events) {
            this.filter = filter;
            this.events = events;
        }

        @Override
        public void afterPropertiesSet() {
            derived = filter.getRegex() + getPauses();
            events.publishEvent("route");
        }

        @Override
        public Object get() {
            return derived;
        }
    }

    @Component("holder")
    record Holder(List<Filter> filters) implements Shape {
        @Override
        public Object get() {
            return filters.getFirst().get();
        }
    }

    @Bean
    Shape copier(Mail mail) {
        int rate = mail.getRate();
        return () -> rate;
    }

    @Bean
    Shape value(@Value("${port:80}") int port, Environment environment) {
        String zone = environment.getProperty("zone");
        return () -> zone + port;
    }

    @Bean
    Shape lookup(Environment environment) {
        return () -> environment.getProperty("greeting") + environment.getProperty("password");
    }

    @Bean
    @ConditionalOnProperty("extra")
    Shape extra() {
        return () -> true;
    }

    @Component("job")
    record Job(ObjectProvider<ScheduledTaskHolder> jobs) implements Shape {
        @Scheduled(cron = "${cron:0 0 0 1 1 *}")
        void run() {}

        @Override
        public Object get() {
            return jobs.getObject().getScheduledTasks().stream()
                    .map(it -> ((CronTask) it.getTask()).getExpression())
                    .toList();
        }
    }

    @RefreshScope
    @Component("sale")
    @ConfigurationProperties("sale")
    public static class Sale implements Shape {
        private int percent;

        @Autowired
        Sale(Defaults defaults) {
            percent = defaults.rate();
        }

        public void setPercent(int percent) {
            this.percent = percent;
        }

        @Override
        public Object get() {
            return percent;
        }
    }

    /// It copies from two other beans, and its own code rejects a value.
    @Bean
    @RefreshScope
    Shape price(
            Sale sale,
            Filter filter,
            @Value("${cents:1}") int cents,
            @Value("${password}") String password) {
        Object state = List.of(sale.get(), filter.get(), Objects.checkIndex(cents, 100), password);
        return () -> state;
    }

    static String state(ApplicationContext context, String bean) {
        return switch (context.containsBean(bean) ? context.getBean(bean) : "absent") {
            case Shape it -> it.get().toString();
            case Retry it -> it.getPauses().toString();
            case HikariConfig it ->
                    it.getJdbcUrl()
                            + it.getMaximumPoolSize()
                            + new TreeMap<>(it.getDataSourceProperties());
            case Object it -> it.toString();
        };
    }
}
