package turtlelab.etcdctl.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.etcdctl.client.GrpcTimeouts;
import turtlelab.etcdctl.flag.Pflags;

class V3ConnectionsTest {

    private static GrpcTimeouts timeouts(String... args) {
        return V3Connections.of(new Pflags(V3Flags.GLOBAL).parse(List.of(args))).timeouts();
    }

    @Test
    void timeoutsFollowTheFlags() {
        assertThat(timeouts(
                        "--dial-timeout=1s",
                        "--command-timeout=3s",
                        "--keepalive-time=20s",
                        "--keepalive-timeout=500ms"))
                .isEqualTo(new GrpcTimeouts(
                        Duration.ofSeconds(1), Duration.ofSeconds(3), Duration.ofSeconds(20), Duration.ofMillis(500)));
    }

    @Test
    void defaultTimeoutsMatchEtcdctl() {
        assertThat(timeouts())
                .isEqualTo(new GrpcTimeouts(
                        Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(2), Duration.ofSeconds(6)));
    }

    @Test
    void endpointsAccumulateAndMayLackAHost() {
        var flags = new Pflags(V3Flags.GLOBAL)
                .parse(List.of("--endpoints=:2379,http://:1", "--endpoints", "HTTP://LOCALHOST:2379"));

        assertThat(V3Connections.of(flags).endpoints())
                .containsExactly("127.0.0.1:2379", "http://127.0.0.1:1", "http://LOCALHOST:2379");
    }

    @Test
    void aFlagThatEtcdctl35LacksGetsAWarning() {
        var parser = new Pflags(V3Subcommand.GET.flags());

        assertThat(ExtensionWarnings.of(V3Subcommand.GET, parser.parse(List.of("--min-mod-rev=2")), false))
                .containsExactly("Warning: etcdctl 3.5 does not accept `get --min-mod-rev`");
        assertThat(ExtensionWarnings.of(V3Subcommand.GET, parser.parse(List.of("--rev=2")), false))
                .isEmpty();
    }
}
