package concord.spring;

import static org.springframework.boot.availability.ReadinessState.ACCEPTING_TRAFFIC;

import concord.core.Concord;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/// Does for Spring Boot 3 what [HealthAutoConfiguration] and [ReadinessAutoConfiguration] do.
@AutoConfiguration(
        after = MemberAutoConfiguration.class,
        beforeName = {
            "org.springframework.boot.actuate.autoconfigure.availability.AvailabilityHealthContributorAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.availability.AvailabilityProbesAutoConfiguration"
        })
@ConditionalOnClass(name = Boot3.HEALTH_INDICATOR)
@Import(Boot3HealthAutoConfiguration.Indicators.class)
final class Boot3HealthAutoConfiguration {

    record Indicators(Environment environment, BeanFactory beans)
            implements ImportBeanDefinitionRegistrar {

        private static final String STORE = "concordHealthIndicator";
        private static final String READINESS = "readinessStateHealthIndicator";

        @Override
        public void registerBeanDefinitions(
                AnnotationMetadata importer, BeanDefinitionRegistry registry) {
            boolean byDefault = isOn("management.health.defaults.enabled", true);
            if (isOn("management.health.concord.enabled", byDefault)
                    && !beans.containsBean(STORE)) {
                registry.registerBeanDefinition(
                        STORE, Boot3.healthIndicator(() -> () -> StoreHealth.of(beans)));
            }
            var members =
                    ((ListableBeanFactory) beans).getBeanNamesForType(Concord.class, true, false);
            if (members.length > 0
                    && !beans.containsBean(READINESS)
                    && isOn("concord.readiness", true)
                    && isOn("management.endpoint.health.probes.enabled", true)) {
                registry.registerBeanDefinition(READINESS, Boot3.healthIndicator(this::readiness));
            }
        }

        private Supplier<StoreHealth> readiness() {
            Readiness member = new Readiness(beans.getBean(Concord.class));
            ApplicationAvailability application = beans.getBean(ApplicationAvailability.class);
            return () -> new StoreHealth(member.state(application) == ACCEPTING_TRAFFIC, Map.of());
        }

        private boolean isOn(String property, boolean fallback) {
            return environment.getProperty(property, Boolean.class, fallback);
        }
    }
}
