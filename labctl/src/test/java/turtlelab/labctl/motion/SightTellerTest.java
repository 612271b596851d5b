package turtlelab.labctl.motion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.Event;
import turtlelab.join.motion.Sight;

class SightTellerTest {
    private final List<Event> told = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private final SightTeller teller =
            new SightTeller("turtle1", new HashMap<>(Map.of("b", "turtle2")), told::add);

    /**
 * Feeds a report of a node whose log ends with these entries of one term.
 */
    private void see(long millis, Sight.Office office, long term, long first, long last) {
        var lines =
                LongStream.rangeClosed(first, last)
                        .mapToObj(index -> new Sight.Line(index, term, "put", "k"))
                        .toList();
        var sight =
                new Sight(
                        new Sight.Standing("a", office, term, "b", "a"),
                        new Sight.Timing(5_000_000, 9_000_000, 1, true, 0),
                        new Sight.Tail(last, last, last, lines),
                        Map.of(),
                        1,
                        0);
        asked.add(teller.question(Duration.ofMillis(millis).toNanos()));
        teller.tell(sight, Duration.ofMillis(millis).toNanos(), false);
    }

    private <T> List<T> told(Class<T> type) {
        return told.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Test
    void aRoleIsToldAtOnceWhenItChangesAndElseFourTimesASecond() {
        for (int millis = 0; millis < 1000; millis += 50) {
            see(millis, Sight.Office.FOLLOWER, 1, 1, 0);
        }
        see(960, Sight.Office.ASKING, 1, 1, 0);
        assertThat(told(Event.Role.class))
                .hasSize(5)
                .endsWith(
                        new Event.Role(
                                "turtle1",
                                Event.Office.ASKING,
                                1,
                                Optional.of("turtle2"),
                                Optional.of("turtle1")));
        assertThat(told(Event.Patience.class))
                .hasSize(4)
                .containsOnly(new Event.Patience("turtle1", 5, 9));
    }

    @Test
    void aLeaderHasNoPatience() {
        see(0, Sight.Office.LEADER, 1, 1, 0);
        assertThat(told(Event.Patience.class)).isEmpty();
    }

    @Test
    void onlyNewEntriesAreToldAndEachSecondTheLastSixtyFour() {
        see(0, Sight.Office.FOLLOWER, 1, 1, 60);
        see(50, Sight.Office.FOLLOWER, 1, 66, 65);
        see(100, Sight.Office.FOLLOWER, 1, 61, 70);
        see(200, Sight.Office.FOLLOWER, 1, 71, 70);
        see(1000, Sight.Office.FOLLOWER, 1, 71, 70);
        assertThat(asked).startsWith("look 0 0", "look", "look 60 1", "look 70 1");
        assertThat(told(Event.Log.class))
                .extracting(it -> it.entries().size())
                .containsExactly(60, 10, 64);
    }

    @Test
    void aBusyNodeIsAskedLessOftenUntilItIsCalm() {
        see(0, Sight.Office.LEADER, 1, 1, 64);
        var calm = teller.pause();
        see(100, Sight.Office.LEADER, 1, 501, 564);
        assertThat(teller.pause()).isEqualTo(calm.multipliedBy(3));
        see(1100, Sight.Office.LEADER, 1, 565, 565);
        assertThat(teller.pause()).isEqualTo(calm);
    }

    @Test
    void entriesThatWereReplacedAreNotToldAgain() {
        see(0, Sight.Office.FOLLOWER, 1, 1, 9);
        see(1000, Sight.Office.FOLLOWER, 2, 5, 6);
        assertThat(told(Event.Log.class).getLast().entries())
                .extracting(Event.Entry::index, Event.Entry::term)
                .containsExactly(tuple(5L, 2L), tuple(6L, 2L));
    }
}
