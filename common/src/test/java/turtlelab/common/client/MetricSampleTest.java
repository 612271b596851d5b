package turtlelab.common.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricSampleTest {
    @ParameterizedTest
    @CsvSource({"0, false", "0.0, false", "1, true", "1.0, true"})
    void aPeerIsConnectedUnlessItsGaugeIsZeroHoweverThatIsWritten(String value, boolean connected) {
        var page = "etcd_network_active_peers{Local=\"1\",Remote=\"a\"} " + value + "\n";
        var samples = MetricSample.parse(page, "etcd_network_active_peers");
        assertThat(samples).extracting(it -> it.label("Remote")).containsExactly("a");
        assertThat(samples.getFirst().value()).isEqualTo(connected ? 1.0 : 0.0);
    }
}
