package turtlelab.node.maintenance.compare;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.sum.Sums;

/**
 * A majority vote on the hashes of one checkpoint: a member is corrupt if it differs from a majority of the voters. Unresponsive members are ignored; a learner is checked but does not vote.
 * @param voters all voters, whether they responded or not
 */
record Verdict(Set<MemberId> voters, Map<MemberId, Sums> told) {
    /**
 * The corrupt members; {@link MemberId#NONE} if there is a mismatch but no majority.
 */
    Set<MemberId> wrong() {
        var wrong = new TreeSet<>(judge(words(Sums::cut)));
        for (int i = 0; i < stretches(); i++) {
            wrong.addAll(judgeVersions(i));
        }
        if (wrong.size() > 1) {
            wrong.remove(MemberId.NONE); // Another hash identified the member.
        }
        return wrong;
    }

    private int stretches() {
        return told.values().stream().mapToInt(sums -> sums.versions().size()).min().orElse(0);
    }

    /**
 * Members that compacted since the checkpoint hash other versions, so they are grouped.
 */
    private Set<MemberId> judgeVersions(int stretch) {
        var byCompaction =
                told.entrySet().stream()
                        .collect(
                                Collectors.groupingBy(
                                        one -> one.getValue().versions().get(stretch).compacted(),
                                        Collectors.toMap(
                                                Map.Entry::getKey,
                                                one -> one.getValue().versions().get(stretch))));
        return byCompaction.values().stream()
                .flatMap(words -> judge(words).stream())
                .collect(Collectors.toSet());
    }

    private Map<MemberId, ?> words(Function<Sums, ?> word) {
        var words = new TreeMap<MemberId, Object>();
        told.forEach((member, sums) -> words.put(member, word.apply(sums)));
        return words;
    }

    private Set<MemberId> judge(Map<MemberId, ?> words) {
        var different = Set.copyOf(words.values());
        if (different.size() <= 1) {
            return Set.of();
        }
        return different.stream()
                .filter(word -> votes(words, word) > voters.size() / 2)
                .findFirst()
                .map(right -> others(words, right))
                .orElse(Set.of(MemberId.NONE));
    }

    private long votes(Map<MemberId, ?> words, Object word) {
        return voters.stream().filter(voter -> word.equals(words.get(voter))).count();
    }

    private static Set<MemberId> others(Map<MemberId, ?> words, Object right) {
        return words.entrySet().stream()
                .filter(one -> !one.getValue().equals(right))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
