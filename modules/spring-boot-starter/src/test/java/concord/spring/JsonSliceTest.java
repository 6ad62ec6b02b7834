package concord.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.ContextConfiguration;

/// A slice of an application that has its production settings.
@JsonTest(
        properties = {
            "spring.config.import=concord:",
            "concord.cluster.members=n1@127.0.0.1:1,n2@127.0.0.1:2",
            "concord.cluster.open-timeout=1s",
            "concord.data.dir=target/JsonSliceTest"
        })
@ContextConfiguration(classes = Applications.Everything.class)
class JsonSliceTest {

    @Test
    void noStoreIsOpened(@Autowired ApplicationContext context) {
        assertFalse(context.containsBean("concordEarlyStore"));
    }
}
