package example.shop;

import org.slf4j.LoggerFactory;
import org.slf4j.Logger;
import concord.spring.Leader;
import concord.spring.WhileLeader;
import java.time.Duration;
import org.springframework.context.event.EventListener;
import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Dispatches orders on the leader alone.
@RestController
class Dispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    private final Leader leader;

    Dispatcher(Leader leader) {
        this.leader = leader;
    }

    @WhileLeader
    void dispatch(long token) throws InterruptedException {
        try {
            while (true) {
                Thread.sleep(Duration.ofSeconds(1)); // stands for work that carries the token
            }
        } finally {
            LOG.info("Stopped dispatching with token {}", token);
        }
    }

    @EventListener
    void on(AbstractLeaderEvent event) {
        LOG.info("Heard {}", event.getClass().getSimpleName());
    }

    @GetMapping("/leader")
    String leads() {
        var token = leader.token();
        return token.isPresent() ? "leads with token " + token.getAsLong() : "follows";
    }
}
