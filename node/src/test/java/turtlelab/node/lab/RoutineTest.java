package turtlelab.node.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import turtlelab.join.base.HandClock;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Role;

class RoutineTest {
    private final HandClock time = new HandClock();

    @Test
    void aNodeThatOnlyCommitsIsLeftAloneForMostOfASecond() throws IOException {
        assertThat(waited(millis -> leading(2, millis))).isEqualTo(720);
    }

    @Test
    void nodesThatAreAskedAtDifferentTimesAnswerTogether() throws IOException {
        time.pause(Duration.ofMillis(333));
        assertThat(waited(millis -> leading(2, millis))).isEqualTo(720);
    }

    @Test
    void aStrokeThatIsTooNearToSeeACommitIsLeftOut() throws IOException {
        time.pause(Duration.ofMillis(700));
        assertThat(waited(millis -> leading(2, millis))).isEqualTo(1440);
    }

    @Test
    void commitsThatStopAreNews() throws IOException {
        assertThat(waited(millis -> leading(2, Math.min(millis, 160)))).isEqualTo(432);
    }

    @Test
    void aNewTermIsNews() throws IOException {
        assertThat(waited(millis -> leading(millis < 150 ? 2 : 3, millis))).isEqualTo(288);
    }

    @Test
    void aChangeOfMembersIsNews() throws IOException {
        var fewer = new Membership(new TreeMap<>(), Set.of(new MemberId(7)));
        LongFunction<Routine> later = it -> new Routine(Role.LEADER, 2, MemberId.NONE, fewer, it);
        assertThat(waited(it -> it < 150 ? leading(2, it) : later.apply(it))).isEqualTo(288);
    }

    private long waited(LongFunction<Routine> node) throws IOException {
        Routine.await(() -> node.apply(time.since(0).toMillis()), time);
        return time.since(0).toMillis();
    }

    private static Routine leading(long term, long commit) {
        return new Routine(Role.LEADER, term, MemberId.NONE, Membership.EMPTY, commit);
    }
}
