package turtlelab.node.app.host;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.membership.auto.AutoClusterKeys;

/** How a host leaves, with real signals: Ctrl-C once, twice and three times. */
@StartsCluster
final class SignalHandlerIT {
    private static final String LEASE = "--auto-lease=" + TestTimeouts.seconds(5) + "s";

    @TempDir
    Path folder;

    @Test
    void theFirstCtrlCLeavesTheSecondSkipsRemovalAndTheThirdExitsAtOnce() throws Exception {
        try (var fixture = new TestHostCluster(folder)) {
            fixture.host(1, "--ideal-cluster-size=2", LEASE);
            var clusterProbe = fixture.probe();

            var patient = fixture.process(2, fixture.seeds(), LEASE);
            fixture.awaitVoters("h1", "h2");
            patient.interrupt();
            assertThat(patient.exitWithin(20)).isZero();
            assertThat(patient.output()).contains("a second signal skips", "stopped gracefully");
            assertThat(clusterProbe.voters()).containsExactly("h1");

            var hasty = fixture.process(2, LEASE);
            fixture.awaitVoters("h1", "h2");
            clusterProbe.keys().put(AutoClusterKeys.PAUSED, "so that nobody is let go", 0);
            hasty.interrupt();
            eventually("h2 no longer volunteers", () -> !clusterProbe.offers("h2"));
            hasty.interrupt();
            assertThat(hasty.exitWithin(20)).isZero();
            assertThat(hasty.output()).contains("without waiting for member removal", "stopped without member removal");
            assertThat(clusterProbe.voters()).containsExactly("h1", "h2");

            var stuck = fixture.process(2, LEASE);
            eventually("h2 volunteers", () -> clusterProbe.offers("h2"));
            fixture.abandonAll(); // so there is no quorum to deregister with
            for (var word : new String[] {"leaving the cluster;", "second signal: stopping"}) {
                stuck.interrupt();
                eventually("the host logs " + word, stuck::output, it -> it.contains(word));
            }
            stuck.interrupt();
            assertThat(stuck.exitWithin(20)).isEqualTo(1);
            assertThat(stuck.output()).contains("third signal: exiting at once");
        }
    }
}
