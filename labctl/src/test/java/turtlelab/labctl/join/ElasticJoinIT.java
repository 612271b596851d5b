package turtlelab.labctl.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.InParallel;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.labctl.render.ExitCodes;

/**
 * The seventeen cases of elastic-etcd's end-to-end tests, on real etcd: each strategy bootstraps a
 * cluster, restarts a node with and without rejoining, restores a wiped node, and grows.
 */
@NeedsEtcd
@StartsCluster
class ElasticJoinIT {
    private static final String LEARNED = "--wait=30s";

    @TempDir
    Path folder;

    private void bootstrapAndRestart(EtcdJoinFixture fixture, String strategy) throws Exception {
        fixture.bootstrap(strategy);
        var printed = fixture.join(2, strategy);
        assertThat(printed.exitCode()).as(printed.err()).isZero();
        fixture.kill(2);
        fixture.start(2, "--name=n2 --data-dir=" + fixture.data(2)); // the node alone
        fixture.awaitHealthy(2);
        fixture.kill(3);
        assertThat(fixture.joinAndStart(3, strategy)).contains("-initial-cluster-state=existing");
        fixture.awaitHealthy(3);
        fixture.awaitVoters(3);
    }

    @Test
    void prepareBootstrapsRestartsAndUsesAPreparedMemberEntry() throws Exception {
        try (var fixture = new EtcdJoinFixture(folder, 3)) {
            bootstrapAndRestart(fixture, "prepare");
            var refused = fixture.join(4, "prepared", "--cluster-size=5");
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.out()).isEmpty();
            assertThat(refused.err())
                    .contains("cluster join failed: no member entry is prepared for " + fixture.peer(4))
                    .contains("etcdctl member add n4 --peer-urls=" + fixture.peer(4));
            fixture.add(4);
            fixture.joinAndStart(4, "dumb", "--cluster-size=5");
            promoted(fixture, 4, "prepare");
            fixture.awaitVoters(4);
        }
    }

    @Test
    void addBootstrapsRestartsAndGrows() throws Exception {
        try (var fixture = new EtcdJoinFixture(folder, 3)) {
            bootstrapAndRestart(fixture, "add");
            growByTwoAtOnce(fixture);
        }
    }

    /** The second node is refused, and joins once the first has started. */
    private static void growByTwoAtOnce(EtcdJoinFixture fixture) throws Exception {
        var both = InParallel.map(List.of(4, 5), number -> fixture.join(number, "add", "--cluster-size=5"));
        var first = both.get(0).exitCode() == 0 ? 4 : 5;
        var second = 9 - first;
        assertThat(both.get(first - 4).exitCode()).as("%s", both).isZero();
        assertThat(both.get(second - 4).exitCode()).as("%s", both).isIn(ExitCodes.REFUSED, ExitCodes.RACE);
        assertThat(fixture.members()).as("one newcomer at a time").hasSize(4);
        fixture.start(first, both.get(first - 4).out().strip());
        for (int number : List.of(first, second)) {
            if (number == second) {
                fixture.joinAndStart(number, "add", "--cluster-size=5");
            }
            fixture.awaitHealthy(number);
            promoted(fixture, number, "add");
        }
        fixture.awaitVoters(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replace", "prune"})
    void theOthersAlsoBringAWipedNodeBack(String strategy) throws Exception {
        try (var fixture = new EtcdJoinFixture(folder, 3)) {
            bootstrapAndRestart(fixture, strategy);
            var former = fixture.member("n1").id();
            fixture.wipe(1);
            var flags = fixture.joinAndStart(1, strategy);
            assertThat(flags).contains("-initial-cluster-state=existing", "n1=" + fixture.peer(1));
            fixture.awaitHealthy(1);
            promoted(fixture, 1, strategy);
            fixture.awaitVoters(3);
            assertThat(fixture.member("n1").id()).isNotEqualTo(former);
            grow(fixture, strategy);
        }
    }

    private static void grow(EtcdJoinFixture fixture, String strategy) throws Exception {
        var full = fixture.join(4, strategy);
        assertThat(full.exitCode()).as(full.err()).isEqualTo(3);
        assertThat(full.out()).isEmpty();
        fixture.joinAndStart(4, strategy, "--cluster-size=5");
        fixture.awaitHealthy(4);
        promoted(fixture, 4, strategy);
        fixture.awaitVoters(4);
    }

    /** Rejoining with data only waits for the promotion. */
    private static void promoted(EtcdJoinFixture fixture, int number, String strategy) {
        var again = fixture.join(number, strategy, LEARNED, "--explain");
        assertThat(again.exitCode()).as(again.err()).isZero();
    }
}
