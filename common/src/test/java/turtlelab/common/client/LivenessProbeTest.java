package turtlelab.common.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.base.Clock;

/** Which failed probes count towards declaring a member dead. */
class LivenessProbeTest {

    /** Columns: the failure, and whether it is conclusive without and with TLS. */
    static List<Arguments> failures() {
        return List.of(
                arguments(new ConnectException("Connection refused"), true, true),
                arguments(new SocketTimeoutException("Connect timed out"), true, true),
                arguments(new NoRouteToHostException("No route to host"), true, true),
                arguments(new SocketException("Connection reset"), true, false),
                arguments(new SocketException("Network is unreachable"), false, false),
                arguments(new UnknownHostException("turtle2"), false, false));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailureIsConclusiveUnlessItsCauseIsLocal(IOException failure, boolean plain, boolean secure) {
        assertThat(LivenessProbe.isConclusive("http://turtle2:2380", failure, false))
                .isEqualTo(plain);
        assertThat(LivenessProbe.isConclusive("https://turtle2:2380", failure, true))
                .isEqualTo(secure);
        assertThat(LivenessProbe.isConclusive("https://turtle2:2380", failure, false))
                .isFalse();
    }

    @Test
    void aUrlThatCannotBeDialedProvesNothing() {
        var probe = new LivenessProbe(Clock.SYSTEM, ClientConfig.of(List.of(), Duration.ofSeconds(30)));
        var health = probe.check(new RemoteMember(2, "turtle2", List.of("tcp://127.0.0.1:1"), List.of(), false));
        assertThat(health.state()).isEqualTo(ProbedHealth.State.UNKNOWN);
        assertThat(health.reason()).contains("not an HTTP address");
    }
}
