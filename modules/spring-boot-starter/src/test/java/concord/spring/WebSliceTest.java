package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// A slice of an application that has its production settings.
@WebMvcTest(
        properties = {
            "spring.config.import=concord:",
            "concord.cluster.members=n1@127.0.0.1:1,n2@127.0.0.1:2",
            "concord.cluster.open-timeout=1s",
            "concord.data.dir=target/WebSliceTest"
        })
@ContextConfiguration(classes = {Applications.Everything.class, WebSliceTest.Hello.class})
class WebSliceTest {

    @RestController
    static class Hello {
        @GetMapping("/")
        String hello() {
            return "hello";
        }
    }

    @Test
    void aControllerAnswers(@Autowired MockMvc web) throws Exception {
        assertEquals(
                "hello",
                web.perform(MockMvcRequestBuilders.get("/"))
                        .andReturn()
                        .getResponse()
                        .getContentAsString());
    }
}
