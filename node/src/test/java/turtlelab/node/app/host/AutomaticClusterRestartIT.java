package turtlelab.node.app.host;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;

/** Tests that an automatic cluster keeps its data when all hosts restart. */
@StartsCluster
class AutomaticClusterRestartIT {
    @TempDir
    Path folder;

    /** Like a power failure: SIGKILL for all hosts, and each restarts from its data. */
    @Test
    @Tag(LongTags.EXTENDED)
    void allThatAreKilledAtOnceComeBackWithTheirData() throws Exception {
        try (var fixture = new TestHostCluster(folder)) {
            var all = List.of(
                    fixture.process(1, "--ideal-cluster-size=3"),
                    fixture.process(2, fixture.seeds()),
                    fixture.process(3, fixture.seeds()));
            fixture.awaitVoters("h1", "h2", "h3");
            var clusterProbe = fixture.probe();
            clusterProbe.keys().put("colour", "red", 0);
            var before = clusterProbe.members();
            all.forEach(ServerProcess::kill);
            for (var killed : all) {
                killed.exitWithin(20);
            }

            for (int number = 1; number <= 3; number++) {
                fixture.host(number); // without seeds
            }
            eventually("the key is readable again", () -> clusterProbe.keys().get("colour"), Optional::isPresent);
            assertThat(clusterProbe.keys().get("colour").orElseThrow().value()).isEqualTo("red");
            assertThat(clusterProbe.members()).isEqualTo(before);
            eventually("all hosts volunteer", () -> clusterProbe.state().volunteers(), it -> it.size() == 3);
            clusterProbe.keys().put("colour", "blue", 0);
        }
    }

    /** First all at once without deregistering, then gracefully one by one. */
    @Test
    void aWholeClusterThatHasStoppedComesBackWithItsData() throws Exception {
        try (var fixture = new TestHostCluster(folder)) {
            start(fixture, "--ideal-cluster-size=3");
            var clusterProbe = fixture.probe();
            eventually("the cluster has three voters", clusterProbe::voters, it -> it.size() == 3);
            clusterProbe.keys().put("colour", "red", 0);
            var before = clusterProbe.members();
            fixture.abandonAll();

            start(fixture); // each with its own data, and the first one without seeds
            eventually("the key is readable again", () -> clusterProbe.keys().get("colour"), Optional::isPresent);
            assertThat(clusterProbe.members()).isEqualTo(before);
            eventually("four hosts volunteer", () -> clusterProbe.state().volunteers(), it -> it.size() == 4);
            fixture.leaveAll(); // each is removed, and the last one keeps all the data

            start(fixture);
            eventually("the cluster has three voters", clusterProbe::voters, it -> it.size() == 3);
            assertThat(clusterProbe.keys().get("colour").orElseThrow().value()).isEqualTo("red");
            assertThat(clusterProbe.state().size().wanted()).isEqualTo(3);
        }
    }

    private static void start(TestHostCluster fixture, String... first) throws Exception {
        for (int number = 4; number > 1; number--) {
            fixture.host(number, fixture.seeds());
        }
        fixture.host(1, first);
    }
}
