package turtlelab.node.maintenance.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.corruption.StateHashes;

class HashMajorityTest {
    private static final MemberId A = new MemberId(1);
    private static final MemberId B = new MemberId(2);
    private static final MemberId C = new MemberId(3);
    private static final MemberId D = new MemberId(4);
    private static final MemberId E = new MemberId(5);
    private static final Set<MemberId> THREE = Set.of(A, B, C);
    private static final Set<MemberId> FOUR = Set.of(A, B, C, D);
    private static final Set<MemberId> FIVE = Set.of(A, B, C, D, E);
    private static final long COMPACTED = 7;

    private static StateHashes hashes(int checkpoint, int versions, long compacted) {
        return new StateHashes(checkpoint, List.of(new RevisionSpan.Hash(versions, 0, compacted)));
    }

    private static final StateHashes GOOD = hashes(1, 1, COMPACTED);
    private static final StateHashes OTHER_CHECKPOINT = hashes(2, 1, COMPACTED);
    private static final StateHashes OTHER_VERSIONS = hashes(1, 2, COMPACTED);

    private static Set<MemberId> corrupt(Set<MemberId> voters, Map<MemberId, StateHashes> reported) {
        return new HashMajority(voters, reported).corrupt();
    }

    @Test
    void equalDataAreFine() {
        assertThat(corrupt(THREE, Map.of(A, GOOD, B, GOOD, C, GOOD))).isEmpty();
    }

    @Test
    void aSingleOutlierIsCorruptWhicheverHashDiffers() {
        assertThat(corrupt(THREE, Map.of(A, GOOD, B, OTHER_CHECKPOINT, C, GOOD)))
                .containsExactly(B);
        assertThat(corrupt(THREE, Map.of(A, GOOD, B, GOOD, C, OTHER_VERSIONS))).containsExactly(C);
    }

    @Test
    void twoOfFiveMayBeWrongInDifferentWays() {
        var reported = Map.of(A, GOOD, B, OTHER_CHECKPOINT, C, GOOD, D, OTHER_VERSIONS, E, GOOD);
        assertThat(corrupt(FIVE, reported)).containsExactlyInAnyOrder(B, D);
    }

    @Test
    void unresponsiveMembersAreIgnored() {
        assertThat(corrupt(THREE, Map.of(A, GOOD))).isEmpty();
        assertThat(corrupt(THREE, Map.of(A, GOOD, B, GOOD))).isEmpty();
        assertThat(corrupt(THREE, Map.of())).isEmpty();
    }

    @Test
    void withoutAMajorityNobodyIsTrusted() {
        assertThat(corrupt(FOUR, Map.of(A, GOOD, B, GOOD, C, OTHER_CHECKPOINT, D, OTHER_CHECKPOINT)))
                .containsExactly(MemberId.NONE);
        assertThat(corrupt(THREE, Map.of(A, GOOD, B, OTHER_CHECKPOINT))).containsExactly(MemberId.NONE);
        assertThat(corrupt(FIVE, Map.of(A, GOOD, B, GOOD, C, OTHER_CHECKPOINT))).containsExactly(MemberId.NONE);
    }

    @Test
    void aLearnerIsCheckedButDoesNotVote() {
        assertThat(corrupt(THREE, Map.of(A, GOOD, B, GOOD, C, GOOD, D, OTHER_CHECKPOINT)))
                .containsExactly(D);
        assertThat(corrupt(
                        Set.of(A, B), Map.of(A, GOOD, B, OTHER_CHECKPOINT, C, OTHER_CHECKPOINT, D, OTHER_CHECKPOINT)))
                .containsExactly(MemberId.NONE);
    }

    @Test
    void versionsAreComparedOnlyAtTheSameCompaction() {
        var later = hashes(1, 9, COMPACTED + 1);
        assertThat(corrupt(THREE, Map.of(A, GOOD, B, later, C, GOOD))).isEmpty();
        assertThat(corrupt(THREE, Map.of(A, GOOD, B, later, C, later))).isEmpty();
    }

    @Test
    void oneHashMayIdentifyTheMemberWhenAnotherCannot() {
        var reported = new TreeMap<>(Map.of(A, GOOD, B, hashes(2, 9, COMPACTED + 1), C, GOOD));
        reported.put(D, hashes(1, 8, COMPACTED + 1));
        assertThat(corrupt(Set.of(A, C, D), reported)).containsExactly(B);
    }
}
