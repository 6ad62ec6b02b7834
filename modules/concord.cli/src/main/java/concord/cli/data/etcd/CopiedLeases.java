package concord.cli.data.etcd;

import concord.core.ConcordException;
import concord.core.Leases;
import concord.core.Lifetime;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// etcd's leases in the store, under the same ids. Their owners still renew them in etcd, which no
/// watch reports, so the copies are renewed here until etcd's have ended.
final class CopiedLeases implements AutoCloseable {

    private static final int CONCURRENT_RENEWALS = 64;

    private final Source source;
    private final Leases leases;
    private final Map<Long, Future<?>> renewals = new HashMap<>();
    private final Set<Long> lost = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(CONCURRENT_RENEWALS, Thread.ofVirtual().factory());

    CopiedLeases(Source source, Leases leases) {
        this.source = source;
        this.leases = leases;
        timer.setRemoveOnCancelPolicy(true);
    }

    /// Copies a lease, unless that is done already.
    ///
    /// @return false if it has ended in etcd
    boolean copy(long id) throws IOException, InterruptedException {
        if (renewals.containsKey(id)) {
            return true;
        }
        Optional<Duration> granted = source.ttl(id);
        if (granted.isEmpty()) {
            return false;
        }
        long millis = Math.min(granted.get().toMillis(), Lifetime.LONGEST_TTL.toMillis());
        grant(id, Duration.ofMillis(millis));
        long period = millis / 4;
        renewals.put(
                id,
                timer.scheduleAtFixedRate(() -> renew(id), period, period, TimeUnit.MILLISECONDS));
        return true;
    }

    private void grant(long id, Duration ttl) throws IOException {
        try {
            leases.grant(id, ttl);
        } catch (ConcordException.ConditionFailed e) {
            // With the same TTL, it is taken for the copy of an earlier import.
            if (!leases.keepAlive(id).ttl().equals(ttl)) {
                throw new IOException(
                        "Concord has a different lease with etcd's id " + id + "; revoke it", e);
            }
        }
    }

    private void renew(long id) {
        try {
            leases.keepAlive(id);
        } catch (ConcordException.NotFound e) {
            lost.add(id);
        } catch (ConcordException e) {
            // The next renewal succeeds, or finds the lease lost.
        }
    }

    /// Stops renewing the leases that have ended in etcd. Without a prefix, also copies those that
    /// have no key yet.
    ///
    /// @throws IOException if a copy has ended before its original, and taken keys with it
    void reconcile() throws IOException, InterruptedException {
        Set<Long> listed = listed();
        for (long id : Set.copyOf(renewals.keySet())) {
            // The list is one member's view; the TTL comes from the leader.
            if (!listed.contains(id) && source.ttl(id).isEmpty()) {
                Objects.requireNonNull(renewals.remove(id)).cancel(false);
                lost.remove(id);
            } else if (lost.contains(id)) {
                throw new IOException(
                        "lease "
                                + id
                                + " has ended in Concord but not in etcd, so keys are missing");
            }
        }
        if (source.range().isWhole()) {
            for (long id : listed) {
                copy(id);
            }
        }
    }

    /// Empty if permission is denied. Leases with keys are then still copied with those keys.
    private Set<Long> listed() throws IOException, InterruptedException {
        try {
            return source.leases();
        } catch (Gateway.RefusedException e) {
            if (e.says("permission denied")) {
                return Set.of();
            }
            throw e;
        }
    }

    /// Like [#reconcile], but also finds the lost copies that no renewal has noticed yet.
    void verify() throws IOException, InterruptedException {
        for (long id : renewals.keySet()) {
            if (leases.get(id).isEmpty()) {
                lost.add(id);
            }
        }
        reconcile();
    }

    int count() {
        return renewals.size();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
