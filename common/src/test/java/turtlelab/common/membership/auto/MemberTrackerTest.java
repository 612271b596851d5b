package turtlelab.common.membership.auto;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.client.ProbedHealth.State;
import turtlelab.common.membership.auto.MemberTracker.Observation;

/** Tests of how a leader tracks unresponsive members and the cluster's stable time. */
class MemberTrackerTest {
    private final MemberTracker memberTracker = new MemberTracker(ReconcilePolicy.DEFAULT, 0);
    private AutoClusterState clusterState = AutoClusterState.of(List.of());

    private static Observation observation(boolean active, boolean caughtUp) {
        return new Observation(2, List.of("u"), ObservedMember.Role.FOLLOWER, true, active, caughtUp);
    }

    private ReconcileInput at(int seconds, Observation... observations) {
        return memberTracker.observe(
                clusterState, List.of(observations), Duration.ofSeconds(seconds).toNanos());
    }

    private State healthAt(int seconds, boolean active) {
        return at(seconds, observation(active, true)).members().getFirst().health();
    }

    @Test
    void aMemberIsDeadOnlyAfterALongSilence() {
        assertThat(healthAt(1, true)).isEqualTo(State.ALIVE);
        assertThat(healthAt(2, false)).isEqualTo(State.UNKNOWN);
        assertThat(healthAt(10, false)).isEqualTo(State.UNKNOWN);
        assertThat(healthAt(11, false)).isEqualTo(State.DEAD);
        assertThat(healthAt(12, true)).isEqualTo(State.ALIVE);
        assertThat(healthAt(13, false)).isEqualTo(State.UNKNOWN);
    }

    @Test
    void aNewLeaderWaitsTheFullTimeoutBeforeDeclaringAMemberDead() {
        assertThat(healthAt(100, false)).isEqualTo(State.UNKNOWN);
        assertThat(healthAt(110, false)).isEqualTo(State.DEAD);
    }

    @Test
    void stableTimeResetsOnEveryChangeButNotOnProgress() {
        assertThat(at(5, observation(true, false)).stableFor()).isEqualTo(Duration.ZERO);
        assertThat(at(8, observation(true, true)).stableFor()).isEqualTo(Duration.ofSeconds(3));
        assertThat(at(9, observation(false, true)).stableFor()).isEqualTo(Duration.ZERO);
        assertThat(at(10).stableFor()).isEqualTo(Duration.ZERO);
        assertThat(at(12).stableFor()).isEqualTo(Duration.ofSeconds(2));
    }

    /** A new target size may coincide with a failure that is not yet detected. */
    @Test
    void stableTimeResetsWhenTheDesiredStateChanges() {
        assertThat(at(5).stableFor()).isEqualTo(Duration.ZERO);
        clusterState = AutoClusterState.of(List.of(new StoredKey(AutoClusterKeys.SIZE_2016, "3", 1, 1)));
        assertThat(at(8).stableFor()).isEqualTo(Duration.ZERO);
        assertThat(at(9).stableFor()).isEqualTo(Duration.ofSeconds(1));
    }
}
