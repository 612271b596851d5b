package turtlelab.node.http.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.TimeSource;
import turtlelab.node.replica.FakeReplica;

/** The reasons of a failed health check; {@code HttpApiTest} covers the HTTP response. */
class HealthEndpointTest {
    private static final int WAIT_SECONDS = TestTimeouts.seconds(15);

    @Test
    void aReadTimeoutIsUnhealthy() throws Exception {
        var replica = new FakeReplica();
        replica.holdReads();
        var reply = check(new HealthEndpoint(replica, Duration.ofMillis(1), TimeSource.SYSTEM));

        assertThat(reply).contains("RANGE ERROR:context deadline exceeded");
    }

    @Test
    void inASlowedLabTheReadIsSkipped() throws Exception {
        var replica = new FakeReplica();
        replica.holdReads();
        var slowed = new TimeSource() {
            @Override
            public long nanos() {
                return 0;
            }

            @Override
            public Instant now() {
                return Instant.EPOCH;
            }

            @Override
            public boolean isSlowed() {
                return true;
            }
        };
        assertThat(check(new HealthEndpoint(replica, Duration.ofMillis(1), slowed)))
                .isEmpty();
    }

    private static String check(HealthEndpoint health) throws Exception {
        return health.reason(List.of(), false).get(WAIT_SECONDS, TimeUnit.SECONDS);
    }
}
