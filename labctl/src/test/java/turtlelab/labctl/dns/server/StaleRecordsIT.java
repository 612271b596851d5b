package turtlelab.labctl.dns.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.common.discovery.dns.DnsLookupException;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.lab.Ports;

/** Tests of records that are stale for one client. The name server tells its clients apart by their addresses. */
class StaleRecordsIT {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);

    private final TestNetwork network = TestNetwork.allocate();
    private final RecordingClock time = new RecordingClock();
    private final DnsZone zone = new DnsZone(NodeRecords.name("lab.test"), 7, time);

    @Test
    void oneClientSeesStaleRecordsAndTheOthersDoNot() throws DnsLookupException {
        var faults = new DnsFaults(Duration.ZERO, Map.of(network.address(9), Duration.ofSeconds(10)), 0, Duration.ZERO);
        try (var server = DnsServer.open(new InetSocketAddress(network.address(1), 0), zone, faults, time)) {
            time.pause(Duration.ofMinutes(1));
            zone.add(new NodeRecords("lab.test", Ports.STANDARD, 5).of("n1", "127.0.0.2"));
            var stale = DnsJavaResolver.at(server.address(), Optional.of(network.address(9)), TIMEOUT);
            var fresh = DnsJavaResolver.at(server.address(), Optional.of(network.address(8)), TIMEOUT);
            assertThat(fresh.addresses("n1.lab.test")).containsExactly("127.0.0.2");
            assertThatThrownBy(() -> stale.addresses("n1.lab.test"))
                    .isInstanceOf(DnsLookupException.class)
                    .hasMessageContaining("no such host");
            time.pause(Duration.ofSeconds(11));
            assertThat(stale.addresses("n1.lab.test")).containsExactly("127.0.0.2");
        }
    }
}
