package turtlelab.common.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;

/** Tests that a dry run changes nothing and predicts what a real join does and prints. */
class JoinDryRunTest {

    private final FakeMemberSource source = new FakeMemberSource();
    private final RecordingClock clock = new RecordingClock();
    private final JoinJournal journal = new JoinJournal();

    @AutoClose
    private final FakeHttpCluster cluster = new FakeHttpCluster();

    private int clusterSize = JoinRequest.SIZE_FROM_DISCOVERY;
    private Optional<Long> stored = Optional.empty();

    private void bootstrap(int size) {
        source.size = OptionalInt.of(size);
        for (int i = 1; i <= size; i++) {
            source.with(cluster.start(i));
        }
    }

    private JoinResult join(int number, String name, JoinStrategy strategy, boolean dry) throws InterruptedException {
        var urls = List.of(cluster.peer(number));
        var limits = new JoinRequest.Limits(
                clusterSize, FakeHttpCluster.CLOSED_PORT, Duration.ofSeconds(30), TestTimeouts.ofSeconds(30));
        var request = new JoinRequest(
                new JoinRequest.LocalNode(name, urls, stored.isEmpty(), stored),
                new JoinRequest.Options(strategy, true, dry),
                limits,
                ClientCredentials.NONE);
        return new Joiner(source, request, clock, journal).run();
    }

    /** Omits the member ID, which is unknown until the entry is added. */
    private static Object printed(JoinResult result) {
        return result instanceof JoinResult.Join(var _, var urls, var members, var learner)
                ? List.of(urls, members, learner)
                : result;
    }

    private void assertPredictsTheJoin(int number, JoinStrategy strategy) throws InterruptedException {
        var dry = join(number, "n" + number, strategy, true);
        assertThat(cluster.changes).isEmpty();
        assertThat(source.notes).isEmpty();
        var earnest = join(number, "n" + number, strategy, false);
        assertThat(printed(dry)).isEqualTo(printed(earnest));
    }

    @ParameterizedTest
    @EnumSource(JoinStrategy.class)
    void aNewNodeJoinsAClusterThatIsNotFull(JoinStrategy strategy) throws InterruptedException {
        bootstrap(3);
        clusterSize = 5;
        assertPredictsTheJoin(4, strategy);
    }

    @ParameterizedTest
    @EnumSource(JoinStrategy.class)
    void aFullClusterIsFullInADryRunToo(JoinStrategy strategy) throws InterruptedException {
        bootstrap(3);
        assertPredictsTheJoin(4, strategy);
    }

    @ParameterizedTest
    @EnumSource(JoinStrategy.class)
    void oneOfThreeIsDead(JoinStrategy strategy) throws InterruptedException {
        bootstrap(3);
        cluster.kill(2);
        assertPredictsTheJoin(4, strategy);
    }

    @ParameterizedTest
    @EnumSource(JoinStrategy.class)
    void threeOfSevenAreDead(JoinStrategy strategy) throws InterruptedException {
        bootstrap(7);
        cluster.kill(2);
        cluster.kill(4);
        cluster.kill(6);
        assertPredictsTheJoin(8, strategy);
    }

    @ParameterizedTest
    @EnumSource(JoinStrategy.class)
    void aWipedNodeComesBack(JoinStrategy strategy) throws InterruptedException {
        bootstrap(3);
        cluster.kill(3);
        assertPredictsTheJoin(3, strategy);
    }

    @ParameterizedTest
    @EnumSource(JoinStrategy.class)
    void aMovedNodeRejoinsWithItsData(JoinStrategy strategy) throws InterruptedException {
        bootstrap(3);
        cluster.kill(2);
        stored = Optional.of(cluster.named("n2").id());
        var dry = join(9, "n2", strategy, true);
        assertThat(cluster.changes).isEmpty();
        assertThat(printed(dry)).isEqualTo(printed(join(9, "n2", strategy, false)));
    }

    @Test
    void plannedChangesAreReportedAsHypothetical() throws InterruptedException {
        bootstrap(3);
        cluster.kill(2);
        join(4, "n4", JoinStrategy.REPLACE, true);
        assertThat(journal.lines()).contains("would remove the dead member n2", "would add n4=" + cluster.peer(4));
    }
}
