package concord.multicast;

import concord.core.ConcordException;
import concord.core.log.QueuedLogger;
import concord.core.spi.Surroundings;
import concord.raft.cluster.Endpoint;
import concord.raft.cluster.Peer;
import concord.raft.discovery.Discovery;
import concord.tls.IpLiteral;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/// Discovers members on one subnet, which announce themselves by UDP multicast once a second.
///
/// Announcements are signed with a key from `cluster.secret` (HMAC-SHA256) and each is accepted
/// once, within 30 s of being sent, so an attacker cannot add an endpoint by forgery or replay.
/// They are not encrypted. A member that is silent for 10 s expires.
///
/// Only the thread `concord-multicast` changes its state, but for the request to close.
final class MulticastDiscovery implements Discovery {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /// The number of announcements between checks for new interfaces.
    private static final int ROUNDS_UNTIL_JOIN = 10;

    /// The number of announcements after which every running member has been heard.
    private static final int ROUNDS_UNTIL_SETTLED = 3;

    /// Keeps a flood of datagrams from delaying this member's own announcements.
    private static final int RECEIVED_AT_ONCE = 256;

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    private final String cluster;
    private final Peer self;
    private final boolean announces;
    private final Surroundings surroundings;
    private final List<AnnouncementFormat> signers;
    private final MulticastLink link;
    private final Selector selector;
    private final SelectionKey readable;
    private final DiscoveredMembers members;
    private final RejectionLog refusals;
    private final AnnouncementReceiver receiver;
    private final Thread thread;
    private final long instance = new SecureRandom().nextLong();

    private final AtomicInteger unbrokenRounds = new AtomicInteger();

    private long sequence;
    private boolean failing;

    private volatile boolean closed;
    private volatile Optional<String> problem = Optional.empty();

    private MulticastDiscovery(
            String cluster,
            Peer self,
            List<String> secrets,
            MulticastLink link,
            Selector selector,
            boolean announces,
            Surroundings surroundings)
            throws IOException {
        this.cluster = cluster;
        this.self = self;
        this.announces = announces;
        this.surroundings = surroundings;
        this.signers = secrets.stream().map(it -> new AnnouncementFormat(cluster, it)).toList();
        this.link = link;
        this.selector = selector;
        this.readable = link.channel().register(selector, SelectionKey.OP_READ);
        this.members = new DiscoveredMembers(surroundings::nanoTime);
        this.refusals = new RejectionLog(LOG, surroundings::nanoTime);
        this.receiver =
                new AnnouncementReceiver(
                        cluster, self, instance, signers, surroundings, members, LOG);
        this.thread = Thread.ofPlatform().daemon().name("concord-multicast").unstarted(this::run);
    }

    /// Implements [concord.raft.discovery.MulticastProvider#open].
    static MulticastDiscovery open(
            String group,
            String cluster,
            Peer self,
            List<String> secrets,
            Surroundings surroundings) {
        return open(group, cluster, self, secrets, true, surroundings);
    }

    /// Implements [concord.raft.discovery.MulticastProvider#listen].
    static Set<Endpoint> listen(
            String group,
            String cluster,
            Peer self,
            List<String> secrets,
            Surroundings surroundings)
            throws InterruptedException {
        // Under another name, so that a running copy of this member is heard too.
        Peer listener = new Peer(UUID.randomUUID().toString(), self.address());
        try (var discovery = open(group, cluster, listener, secrets, false, surroundings)) {
            discovery.thread.join(DiscoveredMembers.SILENCE);
            return discovery.isSettled() ? discovery.endpoints() : Set.of();
        }
    }

    private static MulticastDiscovery open(
            String group,
            String cluster,
            Peer self,
            List<String> secrets,
            boolean announces,
            Surroundings surroundings) {
        if (secrets.isEmpty()) {
            throw new ConcordException.InvalidRequest(
                    "cluster.discovery is multicast but cluster.secret is not set;"
                            + " set it to the same value on all members, for example the output"
                            + " of: openssl rand -hex 32");
        }
        MulticastLink link = MulticastLink.open(address(group));
        try {
            MulticastDiscovery discovery =
                    new MulticastDiscovery(
                            cluster, self, secrets, link, Selector.open(), announces, surroundings);
            if (announces) {
                discovery.greet();
            }
            discovery.thread.start();
            return discovery;
        } catch (IOException e) {
            link.close();
            throw new ConcordException.OpenFailed(
                    "cluster.multicast-group " + group + " cannot be used: " + e.getMessage(), e);
        }
    }

    private static InetSocketAddress address(String group) {
        Endpoint endpoint = Endpoint.parse("cluster.multicast-group", group);
        Optional<InetAddress> address = IpLiteral.parse(endpoint.host());
        if (address.isPresent() && address.get().isMulticastAddress()) {
            return new InetSocketAddress(address.get(), endpoint.port());
        }
        throw new ConcordException.InvalidRequest(
                "cluster.multicast-group is '"
                        + group
                        + "'; it must be a multicast address (224.0.0.0 to 239.255.255.255, or IPv6"
                        + " that begins with ff) and a port, such as 239.255.70.7:7007");
    }

    private void greet() {
        if (!send()) {
            ConcordException.OpenFailed failure = link.noInterface();
            release();
            throw failure;
        }
        LOG.log(
                Level.INFO,
                "multicast: announcing "
                        + self
                        + " through "
                        + link.interfaces().collect(Collectors.joining(", ")));
    }

    /// Announces this member once with each secret.
    ///
    /// @return whether any interface has taken it
    private boolean send() {
        int sent = 0;
        for (AnnouncementFormat signer : signers) {
            sent += link.send(() -> announcement(signer));
        }
        return sent > 0;
    }

    private byte[] announcement(AnnouncementFormat signer) {
        return signer.write(
                new Announcement(
                        cluster, self, surroundings.wallClock().millis(), instance, sequence++));
    }

    private void run() {
        try {
            long next = System.nanoTime() + INTERVAL.toNanos();
            for (int round = 1; !closed && (announces || !isSettled()); ) {
                long waitMillis = Duration.ofNanos(next - System.nanoTime()).toMillis();
                selector.select(Math.max(1, waitMillis));
                Thread.interrupted(); // an application's interrupt would end every wait at once
                selector.selectedKeys().clear();
                receiveAll();
                if (System.nanoTime() - next >= 0) {
                    announce(round++ % ROUNDS_UNTIL_JOIN == 0);
                    next = System.nanoTime() + INTERVAL.toNanos();
                }
            }
        } catch (Throwable e) {
            String why = "multicast discovery has stopped (" + e + "): restart the member";
            LOG.log(Level.ERROR, why, e);
            problem = Optional.of(why);
        } finally {
            release();
        }
    }

    private void receiveAll() {
        try {
            for (int i = 0; i < RECEIVED_AT_ONCE; i++) {
                Optional<byte[]> datagram = link.receive();
                if (datagram.isEmpty()) {
                    return;
                }
                refusals.count(receiver.receive(datagram.get()));
            }
        } catch (IOException e) {
            failed("receiving: " + e.getMessage());
            readable.interestOps(0); // until the next round, so that it does not spin
        }
    }

    private void announce(boolean join) {
        try {
            if (join) {
                link.joinInterfaces();
            }
            if (!announces || send()) {
                failing = false;
                unbrokenRounds.updateAndGet(it -> Math.min(it + 1, ROUNDS_UNTIL_SETTLED));
            } else {
                failed(String.valueOf(link.noInterface().getMessage()));
            }
        } catch (IOException e) {
            failed("listing interfaces: " + e.getMessage());
        }
        readable.interestOps(SelectionKey.OP_READ);
        refusals.report();
    }

    private void failed(String why) {
        unbrokenRounds.set(0);
        if (!failing) {
            LOG.log(Level.WARNING, "multicast discovery failed and will be retried: " + why);
            failing = true;
        }
    }

    @Override
    public Set<Endpoint> endpoints() {
        Set<Endpoint> endpoints = new LinkedHashSet<>();
        endpoints.add(self.address());
        endpoints.addAll(members.endpoints());
        return Collections.unmodifiableSet(endpoints);
    }

    @Override
    public boolean isSettled() {
        return unbrokenRounds.get() == ROUNDS_UNTIL_SETTLED && problem.isEmpty();
    }

    @Override
    public Optional<String> problem() {
        return problem;
    }

    private void release() {
        link.close();
        try {
            selector.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot close the multicast selector", e);
        }
    }

    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the thread stops on its own
        }
    }
}
