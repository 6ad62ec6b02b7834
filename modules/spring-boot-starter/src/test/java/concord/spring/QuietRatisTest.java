package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/// Tests the default log level of Ratis.
class QuietRatisTest {

    /// An application with nothing in it.
    static class Empty {}

    @ParameterizedTest
    @CsvSource({"other=INFO,WARN", QuietRatis.LEVEL + "=INFO,INFO"})
    void isAWarningAtLeastUnlessTheApplicationWantsMore(String property, String level) {
        try (var application =
                new SpringApplicationBuilder(Empty.class)
                        .web(WebApplicationType.NONE)
                        .properties(property)
                        .run()) {
            assertEquals(level, application.getEnvironment().getProperty(QuietRatis.LEVEL));
        }
    }
}
