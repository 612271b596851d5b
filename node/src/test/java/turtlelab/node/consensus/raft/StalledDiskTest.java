package turtlelab.node.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A leader whose WAL makes no progress. The election timeout is ten ticks. */
class StalledDiskTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @Test
    void itTransfersLeadershipAfterAnElectionTimeout() {
        run("nodes 3", "elect 1", "hold-disk 1", "propose 1 x", "deliver");
        assertThat(run("tick 1 9", "deliver", "tick 1 1", "deliver")).contains("2 is LEADER in term 3, leader 2");
    }

    @Test
    void itStaysWhileEachSyncIsShorterThanAnElectionTimeout() {
        run("nodes 3", "elect 1");
        for (int i = 0; i < 3; i++) {
            run("hold-disk 1", "propose 1 x", "deliver", "tick 1 9", "sync-disk 1");
        }
        assertThat(run("show").getFirst()).startsWith("1 LEADER term 2");
    }

    @Test
    void itStaysWhenTheOthersCannotCommitWithoutIt() {
        run("nodes 3", "elect 1", "hold-disk 1", "hold-disk 2", "propose 1 x");
        for (int i = 0; i < 30; i++) {
            run("deliver", "tick 1 1");
        }
        assertThat(run("show").getFirst()).startsWith("1 LEADER term 2");
    }

    private List<String> run(String... lines) {
        return Stream.of(lines).flatMap(line -> cluster.run(line).stream()).toList();
    }
}
