package turtlelab.common.membership.auto;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import turtlelab.common.client.ProbedHealth.State;

/**
 * A tracker of how long each member has been unresponsive and how long the cluster has been stable,
 * for one leader term. A new leader starts from zero, so it declares no member dead before it has
 * observed the full timeout itself. Not thread-safe.
 */
public final class MemberTracker {
    private final ReconcilePolicy policy;
    private final Map<Long, Long> lastActive = new HashMap<>();
    private @Nullable Fingerprint last;
    private long changed;

    /**
     * Starts tracking.
     *
     * @param nanos a monotonic clock reading, like all later ones
     */
    public MemberTracker(ReconcilePolicy policy, long nanos) {
        this.policy = policy;
        this.changed = nanos;
    }

    /**
     * A member as consensus currently reports it.
     *
     * @param active whether it responded within an election timeout
     */
    public record Observation(
            long id,
            List<String> peerUrls,
            ObservedMember.Role kind,
            boolean started,
            boolean active,
            boolean caughtUp) {}

    /** Records an observation and returns the reconciler's input. */
    public ReconcileInput observe(AutoClusterState state, List<Observation> observations, long nanos) {
        var members =
                observations.stream().map(observed -> member(observed, nanos)).toList();
        lastActive.keySet().retainAll(observations.stream().map(Observation::id).toList());
        var current = new Fingerprint(state, members);
        if (!current.equals(last)) {
            last = current;
            changed = nanos;
        }
        return new ReconcileInput(state, members, Duration.ofNanos(nanos - changed), policy);
    }

    private ObservedMember member(Observation observed, long nanos) {
        return new ObservedMember(
                observed.id(),
                observed.peerUrls(),
                observed.kind(),
                observed.started(),
                health(observed, nanos),
                observed.caughtUp());
    }

    private State health(Observation observed, long nanos) {
        if (observed.active()) {
            lastActive.put(observed.id(), nanos);
            return State.ALIVE;
        }
        var silent = nanos - lastActive.computeIfAbsent(observed.id(), _ -> nanos);
        return silent >= policy.deadAfter().toNanos() ? State.DEAD : State.UNKNOWN;
    }

    /** The state that must stay equal for the cluster to count as stable. */
    private record Fingerprint(int wanted, List<Volunteer> volunteers, List<ObservedMember> members) {
        Fingerprint(AutoClusterState state, List<ObservedMember> members) {
            this(
                    state.size().wanted(),
                    state.volunteers(),
                    members.stream().map(Fingerprint::withoutProgress).toList());
        }

        private static ObservedMember withoutProgress(ObservedMember member) {
            return new ObservedMember(
                    member.id(), member.peerUrls(), member.role(), member.started(), member.health(), false);
        }
    }
}
