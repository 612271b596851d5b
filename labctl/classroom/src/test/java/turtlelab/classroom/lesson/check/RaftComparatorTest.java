package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RaftComparatorTest {
    private final Map<String, String> facts = new HashMap<>(Map.of(
            "role:turtle1",
            "leader",
            "role:turtle2",
            "follower",
            "entry-index:turtle1 k",
            "9",
            "entry-index:turtle2 k",
            "9",
            "commit-index:turtle1",
            "9",
            "commit-index:turtle2",
            "8",
            "held:turtle1",
            "commit pre-vote"));

    private RaftComparator at(String... node) {
        var clauses = new HashMap<>(Map.of(CheckKeyword.ENTRY, "k"));
        Stream.of(node).forEach(it -> clauses.put(CheckKeyword.NODE, it));
        var nodes = Stream.of("turtle1", "turtle2")
                .map(it -> new ObservedLab.Node(it, "", "", ObservedLab.State.CURRENT, 2))
                .toList();
        return new RaftComparator(
                new Clauses(clauses), new ObservedLab(nodes, "", List.of(), 1, List.of(), Map.of(), 0, facts));
    }

    @Test
    void anEntryIsCommittedOnlyWhereTheCommitIndexHasReachedIt() {
        assertThat(at().replicas("2").holds()).isTrue();
        assertThat(at().committed("1").holds()).isTrue();
        assertThat(at("turtle2").committed("1")).isEqualTo(new CheckResult(false, "k is committed at turtle1"));
    }

    @Test
    void heldMessagesMatchBySenderAndWholeKind() {
        assertThat(at().held("commit").holds()).isTrue();
        assertThat(at().held("not vote").holds()).isTrue();
        assertThat(at("turtle2").held("commit").holds()).isFalse();
    }

    @Test
    void aSilentNodeProvesNoAbsence() {
        facts.keySet().removeIf(it -> it.contains("turtle2"));

        assertThat(at("turtle2").replicas("none").holds()).isFalse();
        assertThat(at("turtle2").role("not leader").holds()).isFalse();
        assertThat(at().replicas("1").observed()).isEqualTo("no Raft state from turtle2");
    }
}
