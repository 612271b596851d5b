package turtlelab.labctl.fault.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.machine.SystemdUnit;
import turtlelab.labctl.fault.relay.LinkFaults;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.NodePlacement;

/** Tests the generated rules; {@code .ci/vm} applies them to a real kernel. */
class NetemShaperTest {

    private static final LabSpec LAB = TestLabs.threeTurtles();
    private static final LinkFaults SLOW = LinkFaults.slow(Duration.ofMillis(80), Duration.ofMillis(5));

    private static String rules(String node, Map<RelayLink, LinkFaults> links) {
        return String.join("\n", NetemShaper.commands(LAB.nodes(), NetemShaperTest::place, LAB.node(node), links));
    }

    @Test
    void aOneWayDelayIsInjectedAtItsSenderAlone() {
        var links = Map.of(new RelayLink("turtle1", "turtle2"), SLOW);
        assertThat(rules("turtle1", links))
                .containsOnlyOnce("delay 80ms 5ms")
                .contains("dst 10.0.0.3/32 match ip dport 2380")
                .doesNotContain("10.0.0.4", "2379");
        assertThat(rules("turtle2", links)).isEmpty();
    }

    @Test
    void aResponseBearsTheLatencyOfBothDirections() {
        var requests = new RelayLink(RelayLink.CLIENTS, "turtle1");
        assertThat(rules("turtle1", Map.of(requests, SLOW, requests.reversed(), SLOW)))
                .contains("delay 160ms 10ms", "sport 2379");
    }

    @Test
    void aPartitionNeedsNoQueue() {
        assertThat(rules("turtle1", Map.of(new RelayLink("turtle1", "turtle2"), LinkFaults.CUT)))
                .isEmpty();
    }

    private static NodePlacement place(NodeSpec node) {
        return NodePlacement.planned(new SystemdUnit(Path.of(".lab")).location(node.vm()), LAB.ports());
    }
}
