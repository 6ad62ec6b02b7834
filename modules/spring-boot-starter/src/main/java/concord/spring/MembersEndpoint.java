package concord.spring;

import concord.core.ConcordException;
import concord.core.Member;
import concord.core.Quorum;
import concord.core.Status;
import concord.core.Store;
import concord.core.recipe.Claim;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/// The actuator endpoint `concord`, which shows and changes the members and the locks. Changes need
/// `management.endpoint.concord.access=unrestricted`.
@Endpoint(id = "concord", defaultAccess = Access.READ_ONLY)
final class MembersEndpoint {

    private static final String ACCESS = "management.endpoint.concord.access";
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;

    private final ClusterView view;

    private final Store store;

    /// Spring ranks `enabled` and the defaults for all endpoints above `defaultAccess`, so it also
    /// routes changes here that nobody meant to allow.
    private final boolean isWritable;

    MembersEndpoint(ClusterView view, Store store, Environment environment) {
        this.view = view;
        this.store = store;
        Access access = Binder.get(environment).bind(ACCESS, Access.class).orElse(Access.READ_ONLY);
        this.isWritable = access == Access.UNRESTRICTED;
    }

    /// Returns the quorum, the autopilot's decisions and, if there is a Raft leader, the members
    /// and the locks.
    @ReadOperation
    public Map<String, Object> members() {
        Status status = view.status().get();
        Optional<Quorum> quorum = view.quorum().get();
        Map<String, Object> all = ClusterView.details(status, quorum);
        quorum.ifPresent(it ->
                all.put("decisions", it.decisions().stream().map(ClusterView::details).toList()));
        all.put("thisProcess", Claim.thisProcess());
        if (status.leader().isPresent()) {
            try {
                all.put(
                        "members",
                        view.cluster().members().stream().map(MembersEndpoint::details).toList());
                List<String> unreadable = new ArrayList<>();
                List<Claim> claims = Claim.list(store, "", unreadable::add);
                all.put("locks", claims.stream().map(MembersEndpoint::details).toList());
                if (!unreadable.isEmpty()) {
                    all.put("problem", "locks may be missing: " + refusal(unreadable));
                }
            } catch (ConcordException.Unavailable
                    | ConcordException.Timeout
                    | ConcordException.Forbidden e) {
                all.put("problem", String.valueOf(e.getMessage()));
            }
        }
        return all;
    }

    private static Map<String, Object> details(Member member) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("id", member.id());
        details.put("address", member.address());
        details.put("role", member.role().toString());
        if (member.lagEntries() >= 0) {
            details.put("lagEntries", member.lagEntries());
        }
        return details;
    }

    private static Map<String, Object> details(Claim claim) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("name", claim.name());
        details.put("kind", claim.kind().toString());
        details.put("client", claim.holder());
        details.put("ahead", claim.ahead());
        claim.since().ifPresent(it -> details.put("since", it.toString()));
        details.put("fencingToken", claim.token());
        details.put("neverExpires", claim.neverExpires());
        return details;
    }

    private static String refusal(List<String> unreadable) {
        return "the token may not read all keys under " + String.join(", ", unreadable);
    }

    /// Breaks a lock or makes a leader step down, at `/locks/FENCING_TOKEN`.
    @DeleteOperation
    public WebEndpointResponse<Map<String, String>> revoke(
            @Selector String locks, @Selector long token) {
        return change(() -> {
            if (!locks.equals("locks") || !isRevoked(token)) {
                throw new ConcordException.NotFound(
                        "there is no "
                                + locks
                                + "/"
                                + token
                                + "; use locks/ and a listed fencingToken");
            }
        });
    }

    private boolean isRevoked(long token) {
        List<String> unreadable = new ArrayList<>();
        List<Claim> meant =
                Claim.list(store, "", unreadable::add).stream()
                        .filter(it -> it.token() == token)
                        .toList();
        if (meant.isEmpty() && !unreadable.isEmpty()) {
            throw new ConcordException.Forbidden(
                    "cannot tell whether there is a locks/" + token + ": " + refusal(unreadable));
        }
        // The keys of one import have one token, and so have the partitions of one write.
        List<String> names = meant.stream().map(Claim::name).distinct().toList();
        if (names.size() > 1) {
            throw new ConcordException.ConditionFailed(
                    "the locks "
                            + names
                            + " share this fencingToken; use 'concord locks revoke NAME' or the console");
        }
        boolean revoked = false;
        for (Claim claim : meant) {
            revoked |= claim.revoke(store);
        }
        return revoked;
    }

    /// Transfers Raft's leadership to a voter.
    @WriteOperation
    public WebEndpointResponse<Map<String, String>> transfer(String leader) {
        return change(() -> view.cluster().transfer(leader));
    }

    /// Removes a member, which then stops.
    @DeleteOperation
    public WebEndpointResponse<Map<String, String>> remove(@Selector String id) {
        return change(() -> view.cluster().remove(id));
    }

    /// Returns a refusal as a body, since Spring hides the message of an exception by default.
    private WebEndpointResponse<Map<String, String>> change(Runnable change) {
        try {
            if (!isWritable) {
                throw new ConcordException.Forbidden(
                        "the endpoint is read-only; to allow changes, set "
                                + ACCESS
                                + "=unrestricted");
            }
            change.run();
            return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
        } catch (ConcordException.Forbidden | ConcordException.ConditionFailed e) {
            return new WebEndpointResponse<>(
                    Map.of("problem", String.valueOf(e.getMessage())),
                    e instanceof ConcordException.Forbidden ? FORBIDDEN : CONFLICT);
        } catch (ConcordException.NotFound | ConcordException.InvalidRequest e) {
            String why = String.valueOf(e.getMessage());
            throw new InvalidEndpointRequestException(why, why, e);
        }
    }
}
