package concord.simulation.world;

import concord.core.spi.MemberDiscovery;
import java.util.List;

/// The discovery of a simulated process, also for a recovery, which finds it as a service.
public final class Registry implements MemberDiscovery {

    @Override
    public List<String> addresses() {
        return Host.current().world.discover();
    }
}
