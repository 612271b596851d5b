package turtlelab.node.http.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Time;
import turtlelab.node.replica.FakeReplica;

/** The reasons of a failed health check; {@code HttpApiTest} covers the HTTP response. */
class HealthTest {
    private static final int WAIT_SECONDS = 15;

    @Test
    void aReadThatDoesNotComeThroughInTimeIsAnIllness() throws Exception {
        var replica = new FakeReplica();
        replica.holdReads();
        var reply = ask(new Health(replica, Duration.ofMillis(1), Time.SYSTEM));

        assertThat(reply).contains("RANGE ERROR:context deadline exceeded");
    }

    @Test
    void inASlowedLabItAsksNobody() throws Exception {
        var replica = new FakeReplica();
        replica.holdReads();
        var slowed =
                new Time() {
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
        assertThat(ask(new Health(replica, Duration.ofMillis(1), slowed))).isEmpty();
    }

    private static String ask(Health health) throws Exception {
        return health.reason(List.of()).get(WAIT_SECONDS, TimeUnit.SECONDS);
    }
}
