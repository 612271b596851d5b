package turtlelab.node.maintenance.corruption;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.corruption.StateHashes;

/**
 * A majority vote on the hashes of one checkpoint: a member is corrupt if it differs from a
 * majority of the voters. Unresponsive members are ignored; a learner is checked but does not vote.
 *
 * @param voters all voters, whether they responded or not
 */
record HashMajority(Set<MemberId> voters, Map<MemberId, StateHashes> reported) {
    /** The corrupt members; {@link MemberId#NONE} if there is a mismatch but no majority. */
    Set<MemberId> corrupt() {
        var corrupt = new TreeSet<>(outliers(hashes(StateHashes::checkpoint)));
        for (int i = 0; i < spanCount(); i++) {
            corrupt.addAll(versionOutliers(i));
        }
        if (corrupt.size() > 1) {
            corrupt.remove(MemberId.NONE); // Another hash identified the member.
        }
        return corrupt;
    }

    private int spanCount() {
        return reported.values().stream()
                .mapToInt(state -> state.versions().size())
                .min()
                .orElse(0);
    }

    /** Members that compacted since the checkpoint hash other versions, so they are grouped. */
    private Set<MemberId> versionOutliers(int span) {
        var byCompaction = reported.entrySet().stream()
                .collect(Collectors.groupingBy(
                        one -> one.getValue().versions().get(span).compacted(),
                        Collectors.toMap(
                                Map.Entry::getKey,
                                one -> one.getValue().versions().get(span))));
        return byCompaction.values().stream()
                .flatMap(hashes -> outliers(hashes).stream())
                .collect(Collectors.toSet());
    }

    private Map<MemberId, ?> hashes(Function<StateHashes, ?> hash) {
        var hashes = new TreeMap<MemberId, Object>();
        reported.forEach((member, state) -> hashes.put(member, hash.apply(state)));
        return hashes;
    }

    private Set<MemberId> outliers(Map<MemberId, ?> hashes) {
        var different = Set.copyOf(hashes.values());
        if (different.size() <= 1) {
            return Set.of();
        }
        return different.stream()
                .filter(hash -> votes(hashes, hash) > voters.size() / 2)
                .findFirst()
                .map(majority -> others(hashes, majority))
                .orElse(Set.of(MemberId.NONE));
    }

    private long votes(Map<MemberId, ?> hashes, Object hash) {
        return voters.stream().filter(voter -> hash.equals(hashes.get(voter))).count();
    }

    private static Set<MemberId> others(Map<MemberId, ?> hashes, Object majority) {
        return hashes.entrySet().stream()
                .filter(one -> !one.getValue().equals(majority))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
