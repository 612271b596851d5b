package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fixture.TestLabs;

class LabSpecTest {

    private final LabSpec three = TestLabs.threeTurtles();

    @Test
    void moreNodesGoOnAfterTheLast() {
        assertThat(three.withNodes(5).nodes().getLast()).isEqualTo(new NodeSpec("turtle5", "127.0.0.16", "10.0.0.6"));
    }

    @Test
    void fewerNodesAreTheFirstOnes() {
        assertThat(three.withNodes(1).names()).isEqualTo("turtle1");
    }

    @Test
    void machinesMoveToAnotherNetworkAndKeepTheirLastNumbers() {
        var moved = TestLabs.threeTurtles().onNetwork("192.168.56");
        assertThat(moved.nodes())
                .extracting(NodeSpec::vm)
                .containsExactly("192.168.56.2", "192.168.56.3", "192.168.56.4");
        assertThat(moved.nodes().getFirst().local()).isEqualTo("127.0.0.12");
    }
}
