package turtlelab.common.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivePeersTest {
    @ParameterizedTest
    @CsvSource({"0, false", "0.0, false", "1, true", "1.0, true"})
    void aPeerIsConnectedUnlessItsGaugeIsZeroHoweverThatIsWritten(String value, boolean connected) {
        var page = "etcd_network_active_peers{Local=\"1\",Remote=\"a\"} " + value + "\n";
        assertThat(ActivePeers.read(page)).isEqualTo(Map.of(10L, connected));
    }
}
