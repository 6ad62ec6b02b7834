package io.etcd.jetcd.test;

import io.etcd.jetcd.launcher.EtcdCluster;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testcontainers.containers.Network;

/** Replaces jetcd's extension with one that starts processes instead of containers. */
public final class EtcdClusterExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback, AfterEachCallback {
    static final Map<String, EtcdCluster> CLUSTERS = new ConcurrentHashMap<>();

    private final EtcdCluster cluster;
    private boolean ofClass;

    private EtcdClusterExtension(EtcdCluster cluster) {
        this.cluster = cluster;
    }

    public static Builder builder() {
        return new Builder();
    }

    public EtcdCluster cluster() {
        return cluster;
    }

    public String clusterName() {
        return cluster.clusterName();
    }

    public List<URI> clientEndpoints() {
        return cluster.clientEndpoints();
    }

    public List<URI> peerEndpoints() {
        return cluster.peerEndpoints();
    }

    public void restart(long delay, TimeUnit unit) {
        try {
            cluster.restart(delay, unit);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void begin() {
        if (CLUSTERS.putIfAbsent(cluster.clusterName(), cluster) == null) {
            cluster.start();
        }
    }

    private void end() {
        if (CLUSTERS.remove(cluster.clusterName()) != null) {
            cluster.close();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        ofClass = true;
        begin();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        begin();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (!ofClass) {
            end();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        end();
    }

    /** Ignores the options that apply only to containers. */
    public static final class Builder {
        private int nodes = 1;
        private boolean tls;
        private List<String> arguments = List.of();

        public Builder withNodes(int count) {
            nodes = count;
            return this;
        }

        public Builder withSsl(boolean wanted) {
            tls = wanted;
            return this;
        }

        public Builder withAdditionalArgs(Collection<String> more) {
            arguments = List.copyOf(more);
            return this;
        }

        public Builder withPrefix(String prefix) {
            return this;
        }

        public Builder withNetwork(Network network) {
            return this;
        }

        public EtcdClusterExtension build() {
            return new EtcdClusterExtension(
                    new ExaminedCluster(UUID.randomUUID().toString(), nodes, tls, arguments));
        }
    }
}
