package turtlelab.labctl.lab.temporary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.Engine;

class ReservedSubnetIT {

    private static final String FIRST = TestNetwork.allocate().prefix() + ".";
    private static final String SECOND = TestNetwork.allocate().prefix() + ".";
    private static final List<String> BOTH = List.of(FIRST, SECOND);

    private static ServerSocket listener(String address, int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.ofLiteral(address));
    }

    @Test
    void aSecondReservationGetsTheNextSubnet() {
        try (var one = ReservedSubnet.reserveFirst(BOTH);
                var other = ReservedSubnet.reserveFirst(BOTH)) {
            assertThat(one.prefix()).isEqualTo(FIRST);
            assertThat(other.prefix()).isEqualTo(SECOND);
            assertThatThrownBy(() -> ReservedSubnet.reserveFirst(BOTH))
                    .isInstanceOf(LabException.class)
                    .hasMessageContaining("2379");
        }
        try (var again = ReservedSubnet.reserveFirst(BOTH)) {
            assertThat(again.prefix()).isEqualTo(FIRST);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2379, 2380})
    void aSubnetWithAListenerIsSkipped(int port) throws IOException {
        try (var _ = listener(FIRST + 4, port);
                var spare = ReservedSubnet.reserveFirst(BOTH)) {
            assertThat(spare.prefix()).isEqualTo(SECOND);
        }
        try (var spare = ReservedSubnet.reserveFirst(BOTH)) {
            assertThat(spare.prefix()).isEqualTo(FIRST);
        }
    }

    @Test
    void itsNodesCanListenWhileItIsHeld() throws IOException {
        try (var spare = ReservedSubnet.reserveFirst(BOTH)) {
            var nodes = spare.nodes("etcd", 2);
            assertThat(nodes).extracting(NodeSpec::name).containsExactly("etcd1", "etcd2");
            for (var node : nodes) {
                listener(node.local(), 2379).close();
            }
        }
    }

    @Test
    void twoLabsAtOnceHaveNoAddressInCommon() {
        try (var one = TemporaryLab.open(Engine.ETCD, "64m", 3);
                var other = TemporaryLab.open(Engine.ETCD, "64m", 3)) {
            var addresses = new HashSet<String>();
            one.live().spec().nodes().forEach(node -> addresses.add(node.local()));
            other.live().spec().nodes().forEach(node -> addresses.add(node.local()));
            assertThat(addresses).hasSize(6);
        }
    }
}
