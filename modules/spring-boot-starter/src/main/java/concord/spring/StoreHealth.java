package concord.spring;

import concord.core.Concord;
import concord.core.Status;
import concord.core.spi.StoreMemory;
import concord.spring.config.ConfigFollower;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;

/// The result of a health indicator, free of the types that differ between Spring Boot 3 and 4.
record StoreHealth(boolean isUp, Map<String, Object> details) {

    private static final double NEARLY_FULL = 0.95;

    /// With less room than this, the store may refuse even a lock.
    private static final long LEAST_ROOM_BYTES = 2_048;

    /// Refused configuration leaves it up: every instance has the same, also after a restart. An
    /// instance that is out of an election or a group is up too, since it still serves requests.
    static StoreHealth of(BeanFactory beans) {
        ClusterView view = ClusterView.of(beans);
        Status status = view.status().get();
        Map<String, Object> details = ClusterView.details(status, view.quorum().get());
        Optional.ofNullable(beans.getBeanProvider(WorkLifecycle.class).getIfAvailable())
                .flatMap(it -> it.leader().problem())
                .ifPresent(why -> details.put("notCampaigning", why));
        List<String> problems =
                WorkProblems.KINDS.stream()
                        .flatMap(it -> WorkProblems.of(beans, it).stream())
                        .toList();
        if (!problems.isEmpty()) {
            details.put("workProblems", problems);
        }
        Optional.ofNullable(beans.getBeanProvider(Concord.class).getIfAvailable())
                .map(Concord::alarms)
                .filter(it -> !it.isEmpty())
                .ifPresent(alarms -> details.put("alarms", alarms));
        ConfigFollower config = beans.getBeanProvider(ConfigFollower.class).getIfAvailable();
        if (config != null && !config.refused().isEmpty()) {
            details.put("refusedConfig", config.refused());
        }
        if (config != null && !config.restartRequired().isEmpty()) {
            details.put("restartRequired", config.restartRequired());
        }
        if (config != null && !config.overridden().isEmpty()) {
            details.put("overriddenConfig", config.overridden());
        }
        Optional<StoreMemory> full =
                view.store().memory().filter(it -> it.heldBytes() > NEARLY_FULL * it.maxBytes());
        full.ifPresent(it ->
                details.put(
                        "storeFull",
                        "The store uses %d of %d bytes, and refuses writes that do not fit. Delete keys, or raise limits.store-max-bytes on all members."
                                .formatted(it.heldBytes(), it.maxBytes())));
        boolean hasRoom =
                full.stream().allMatch(it -> it.maxBytes() - it.heldBytes() >= LEAST_ROOM_BYTES);
        return new StoreHealth(status.ready() && hasRoom, details);
    }

    String status() {
        return isUp ? "UP" : "OUT_OF_SERVICE";
    }
}
