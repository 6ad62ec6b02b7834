package concord.raft.form;

import concord.core.ConcordException;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import concord.raft.peer.PeerService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The replies of all discovered addresses to a request for their introductions.
///
/// @param answers the introductions, in the order of discovery
/// @param silent the failure at each discovered address that has not replied
public record Survey(Map<Endpoint, Introduction> answers, List<String> silent) {

    /// Asks all addresses at once, and waits until each has replied or failed.
    ///
    /// @param more other addresses, whose silence means nothing
    public static Survey take(
            Collection<Endpoint> discovered,
            Collection<Endpoint> more,
            Links links,
            Duration limit) {
        Map<Endpoint, CompletableFuture<byte[]>> calls = new LinkedHashMap<>();
        Stream.concat(discovered.stream(), more.stream())
                .distinct()
                .forEach(it -> calls.put(it, links.ask(it, PeerCall.HELLO, new byte[0], limit)));
        Survey survey = new Survey(new LinkedHashMap<>(), new ArrayList<>());
        calls.forEach((place, call) -> {
            try {
                survey.answers.put(place, Introduction.read(call.join()));
            } catch (CompletionException | ConcordException e) {
                if (discovered.contains(place)) {
                    survey.silent.add(PeerService.reason(e));
                }
            }
        });
        return survey;
    }

    /// Whether an introduction matches.
    public boolean has(Predicate<Introduction> test) {
        return answers.values().stream().anyMatch(test);
    }

    /// Whether the cluster of an agreement exists.
    boolean provesCluster(Agreement agreed) {
        return has(it -> it.isAdmitted() && it.cluster().equals(agreed.cluster()));
    }

    /// Whether only this member's cluster has a leader, and it has most of the members that were
    /// found. The others are then left over from before a recovery.
    boolean prevails(Introduction member) {
        Map<Boolean, List<Introduction>> same =
                answers.values().stream()
                        .filter(it -> it.isAdmitted() && it.name().equals(member.name()))
                        .collect(
                                Collectors.partitioningBy(
                                        it -> it.cluster().equals(member.cluster())));
        List<Introduction> strangers = same.getOrDefault(false, List.of());
        return same.getOrDefault(true, List.of()).size() > strangers.size()
                && strangers.stream().noneMatch(it -> it.problem().isEmpty());
    }

    /// The clusters of this name, each as its id and the address of one member.
    List<String> clusters(String name) {
        Map<String, String> found = new TreeMap<>();
        answers.forEach((place, other) -> {
            if (other.isAdmitted() && other.name().equals(name)) {
                found.putIfAbsent(other.cluster(), other.cluster() + " at " + place);
            }
        });
        return List.copyOf(found.values());
    }

    /// Whether this member has replied at its address.
    boolean finds(Peer peer) {
        Introduction there = answers.get(peer.address());
        return there != null && there.node().equals(peer.id());
    }

    /// Whether all addresses have replied, and no introduction matches.
    boolean rulesOut(Predicate<Introduction> test) {
        return silent.isEmpty() && !has(test);
    }
}
