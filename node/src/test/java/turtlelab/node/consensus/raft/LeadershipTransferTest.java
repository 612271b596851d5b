package turtlelab.node.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transfers at awkward moments. The election timeout is ten ticks. */
class LeadershipTransferTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @ParameterizedTest
    @ValueSource(ints = {9, 10, 11, 20})
    void aResponsiveVoterIsAcceptedAtAnyTick(int ticks) {
        run("nodes 3", "elect 1");
        for (int i = 0; i < ticks; i++) {
            run("deliver", "tick 1 1");
        }
        assertThat(run("transfer 1 2", "deliver")).contains("1 has handed over");
    }

    @Test
    void aNewLeaderAcceptsAVoterThatHadNoTimeToRespond() {
        assertThat(run("nodes 3", "campaign 1", "deliver 7")).contains("1 is LEADER in term 2, leader 1");
        assertThat(run("transfer 1 3", "deliver")).contains("1 has handed over");
    }

    @Test
    void aVoterThatWasSilentForAnElectionTimeoutIsRejected() {
        run("nodes 3", "elect 1", "isolate 2", "tick 1 5", "deliver", "tick 1 5");
        assertThat(run("transfer 1 2")).containsExactly("1 is refused: BAD_TRANSFEREE");
    }

    @Test
    void aSlowElectionOfTheTransfereeIsReportedAsSuccess() {
        run("nodes 3", "elect 1", "transfer 1 2", "tick 1 6", "deliver 1", "hold-disk 1");
        run("hold-disk 3", "deliver");
        assertThat(run("tick 1 6", "sync-disk 3", "deliver")).contains("1 has handed over");
    }

    @Test
    void aLeaderThatIsElectedAgainEndsItsTransferAndAcceptsWrites() {
        run("nodes 3", "elect 1", "transfer 1 2", "deliver 1", "crash 2", "deliver");
        assertThat(run("campaign 1", "deliver", "propose 1 x", "deliver"))
                .contains("1 is refused: TRANSFER_TIMED_OUT", "1 applies 6/4 x");
    }

    private List<String> run(String... lines) {
        return Stream.of(lines).flatMap(line -> cluster.run(line).stream()).toList();
    }
}
