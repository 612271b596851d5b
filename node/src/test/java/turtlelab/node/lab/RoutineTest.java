package turtlelab.node.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import turtlelab.join.base.HandClock;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Role;

class RoutineTest {
    private final HandClock time = new HandClock();

    @Test
    void aNodeThatOnlyCommitsIsLeftAloneForMostOfASecond() throws IOException {
        assertThat(waited(millis -> leading(2, millis))).isEqualTo(640);
    }

    @Test
    void commitsThatStopAreNews() throws IOException {
        assertThat(waited(millis -> leading(2, Math.min(millis, 160)))).isEqualTo(240);
    }

    @Test
    void aNewTermIsNews() throws IOException {
        assertThat(waited(millis -> leading(millis < 100 ? 2 : 3, millis))).isEqualTo(160);
    }

    private long waited(LongFunction<Routine> node) throws IOException {
        Routine.await(() -> node.apply(time.since(0).toMillis()), time);
        return time.since(0).toMillis();
    }

    private static Routine leading(long term, long commit) {
        return new Routine(Role.LEADER, term, MemberId.NONE, commit);
    }
}
