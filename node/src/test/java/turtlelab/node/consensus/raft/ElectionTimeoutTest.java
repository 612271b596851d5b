package turtlelab.node.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Election timers that expire on request. */
class ElectionTimeoutTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @Test
    void aLeaderIgnoresIt() {
        assertThat(run("nodes 3", "elect 1", "timeout 1", "deliver")).isEmpty();
    }

    @Test
    void oneFollowerCannotDeposeALeaderThatTheOtherStillHears() {
        assertThat(run("nodes 3", "elect 1", "timeout 2", "deliver", "show"))
                .anyMatch(it -> it.startsWith("1 LEADER term 2"))
                .anyMatch(it -> it.startsWith("2 PRE_CANDIDATE term 2"));
    }

    @Test
    void aMajorityThatTimedOutElectsALeaderWithoutATick() {
        assertThat(run("nodes 3", "elect 1", "timeout 3", "drop", "timeout 2", "deliver"))
                .contains("2 is LEADER in term 3, leader 2");
    }

    private List<String> run(String... lines) {
        return Stream.of(lines).flatMap(line -> cluster.run(line).stream()).toList();
    }
}
