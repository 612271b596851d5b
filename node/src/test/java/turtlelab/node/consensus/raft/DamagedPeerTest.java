package turtlelab.node.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Healthy members keep running and keep their data when member 2 has lost synced writes. */
class DamagedPeerTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @Test
    void aLeaderIgnoresAnAcknowledgementBeyondItsLog() {
        run("nodes 3", "elect 1", "propose 1 x", "accepted 1 2 18");
        assertThat(run("show").getFirst()).startsWith("1 LEADER term 2 leader 1 last 5 commit 4");
    }

    @Test
    void aLeaderThatLacksCommittedEntriesIsNotFollowed() {
        run("nodes 3", "elect 1", "crash 3", "propose 1 x y", "deliver", "crash 1");
        run("roll-back 2 4", "restart 3", "elect 3", "restart 1");

        assertThat(run("tick 3 1", "deliver", "tick 3 1", "deliver"))
                .noneMatch(line -> line.startsWith("1>3 t3 accepted"));
        assertThat(run("read 1")).containsExactly("1 is refused: NO_LEADER");
        assertThat(run("log 1")).endsWith("5/2 x", "6/2 y");
    }

    @Test
    void aLeaderStepsDownForASecondLeaderOfItsTermAndDoesNotFollowIt() {
        run("nodes 3", "isolate 3", "elect 1", "heal", "isolate 1", "roll-back 2 3", "elect 3");
        run("heal", "tick 3 2", "deliver");
        assertThat(run("show").getFirst()).startsWith("1 FOLLOWER term 2 leader -");
    }

    private List<String> run(String... lines) {
        return Stream.of(lines).flatMap(line -> cluster.run(line).stream()).toList();
    }
}
