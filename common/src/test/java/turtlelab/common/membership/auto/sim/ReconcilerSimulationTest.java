package turtlelab.common.membership.auto.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.common.fixture.LongTags;

/** A simulation of the reconciler under host crashes, leader changes and invalid sizes. */
class ReconcilerSimulationTest {
    private static final long DEFAULT_FIRST = 0;
    private static final long FIRST = Long.getLong("reconciler.first", DEFAULT_FIRST);
    private static final long RUNS = 1_000;

    @Test
    void aThousandRunsKeepQuorumAndConverge() {
        var killed = new TreeSet<String>();
        for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
            killed.addAll(AutoClusterRun.of(seed, ReconcilerMutation.NONE).killed());
        }
        // Each run checks its own invariants. Other seeds can miss a rare moment by chance, which is no bug.
        if (FIRST == DEFAULT_FIRST) {
            assertEveryMomentIsCovered(killed);
        }
    }

    private static void assertEveryMomentIsCovered(Set<String> killed) {
        assertThat(killed)
                .as("who was killed, and when")
                .contains(
                        "leader while nominating",
                        "leader while newcomer under way",
                        "leader while promoting",
                        "leader while removing: DEAD",
                        "leader while removing: LEFT",
                        "leader while removing: SURPLUS",
                        "leader while handing over",
                        "follower while nominating",
                        "follower while newcomer under way",
                        "follower while promoting",
                        "follower while removing: DEAD",
                        "follower while removing: LEFT",
                        "follower while removing: SURPLUS",
                        "newcomer while newcomer under way",
                        "newcomer while promoting",
                        "volunteer while nominating",
                        "volunteer while settled");
    }

    @Test
    void aSeedReplays() {
        var once = AutoClusterRun.of(42, ReconcilerMutation.NONE);
        assertThat(AutoClusterRun.of(42, ReconcilerMutation.NONE)).isEqualTo(once);
        assertThat(AutoClusterRun.of(43, ReconcilerMutation.NONE).trace()).isNotEqualTo(once.trace());
        assertThat(once.trace()).hasSizeGreaterThan(20);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag(LongTags.MUTATION)
    void aMutationIsDetected(ReconcilerMutation mutation) {
        var convicted = LongStream.range(mutation.firstSeed, mutation.firstSeed + RUNS)
                .mapToObj(seed -> verdict(seed, mutation))
                .flatMap(Optional::stream)
                .findFirst();
        assertThat(convicted).isPresent();
    }

    private static Optional<String> verdict(long seed, ReconcilerMutation mutation) {
        try {
            AutoClusterRun.of(seed, mutation);
            return Optional.empty();
        } catch (SimInvariantException exception) {
            return Optional.of(exception.getMessage());
        }
    }
}
