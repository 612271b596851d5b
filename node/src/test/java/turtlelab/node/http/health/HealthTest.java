package turtlelab.node.http.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.Time;
import turtlelab.node.front.plain.PlainReply;
import turtlelab.node.front.plain.PlainRequest;
import turtlelab.node.front.plain.PlainService.Answer;
import turtlelab.node.replica.FakeReplica;

/** Health as the event loops answer it; how it reads over HTTP stands in {@code HttpApiTest}. */
class HealthTest {
    private static final int WAIT_SECONDS = 15;

    private static PlainRequest question(String query) {
        return new PlainRequest("GET", "/health", query, null, Bytes.wrap(new byte[0]));
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /health, true",
        "PUT, /health, false",
        "GET, /healthy, false",
        "GET, /health/, false"
    })
    void onlyThePlainQuestionIsItsOwn(String method, String path, boolean known) {
        var health = new Health(new FakeReplica(), Duration.ofSeconds(WAIT_SECONDS), Time.SYSTEM);
        assertThat(health.knows(method, path)).isEqualTo(known);
    }

    @Test
    void whoExcludesAlarmsIsAnsweredElsewhere() {
        var health = new Health(new FakeReplica(), Duration.ofSeconds(WAIT_SECONDS), Time.SYSTEM);
        assertThat(health.ask(question("exclude=NOSPACE"))).isInstanceOf(Answer.Elsewhere.class);
    }

    @Test
    void aReadThatDoesNotComeThroughInTimeIsAnIllness() throws Exception {
        var replica = new FakeReplica();
        replica.holdReads();
        var reply = ask(new Health(replica, Duration.ofMillis(1), Time.SYSTEM));
        assertThat(reply.status()).isEqualTo(503);
        assertThat(reply.body()).contains("RANGE ERROR:context deadline exceeded");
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
        assertThat(ask(new Health(replica, Duration.ofMillis(1), slowed)).status()).isEqualTo(200);
    }

    private static PlainReply ask(Health health) throws Exception {
        var answer = (Answer.Later) health.ask(question(""));
        return answer.reply().get(WAIT_SECONDS, TimeUnit.SECONDS).get();
    }
}
