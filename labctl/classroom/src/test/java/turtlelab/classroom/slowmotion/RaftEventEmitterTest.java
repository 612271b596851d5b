package turtlelab.classroom.slowmotion;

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
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.labclock.RaftStatusReport;

class RaftEventEmitterTest {
    private final List<LabEvent> emitted = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private final RaftEventEmitter teller =
            new RaftEventEmitter("turtle1", new HashMap<>(Map.of("b", "turtle2")), emitted::add);

    /** Feeds a report of a node whose log ends with these entries of one term. */
    private void report(long millis, RaftStatusReport.RaftRole role, long term, long first, long last) {
        var lines = LongStream.rangeClosed(first, last)
                .mapToObj(index -> new RaftStatusReport.LogLine(index, term, "put", "k", "v"))
                .toList();
        var statusReport = new RaftStatusReport(
                new RaftStatusReport.RoleState("a", role, term, "b", "a"),
                new RaftStatusReport.Timing(5_000_000, 9_000_000, 1, true, 0),
                new RaftStatusReport.LogTail(last, last, last, lines),
                Map.of(),
                1,
                0,
                role == RaftStatusReport.RaftRole.LEADER
                        ? List.of(new RaftStatusReport.PeerIndexes("b", last + 1, first))
                        : List.of(),
                false,
                0,
                false,
                List.of(),
                List.of());
        asked.add(teller.nextRequest(Duration.ofMillis(millis).toNanos()));
        teller.emit(statusReport, Duration.ofMillis(millis).toNanos(), false);
    }

    private <T> List<T> emitted(Class<T> type) {
        return emitted.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Test
    void aRoleIsEmittedOnChangeAndOtherwiseFourTimesASecond() {
        for (int millis = 0; millis < 1000; millis += 50) {
            report(millis, RaftStatusReport.RaftRole.FOLLOWER, 1, 1, 0);
        }
        report(960, RaftStatusReport.RaftRole.ASKING, 1, 1, 0);
        assertThat(emitted(LabEvent.Role.class))
                .hasSize(5)
                .endsWith(new LabEvent.Role(
                        "turtle1", LabEvent.RaftRole.ASKING, 1, Optional.of("turtle2"), Optional.of("turtle1")));
        assertThat(emitted(LabEvent.Patience.class)).hasSize(4).containsOnly(new LabEvent.Patience("turtle1", 5, 9));
    }

    @Test
    void aLeaderHasNoElectionTimer() {
        report(0, RaftStatusReport.RaftRole.LEADER, 1, 1, 0);
        assertThat(emitted(LabEvent.Patience.class)).isEmpty();
    }

    @Test
    void onlyNewEntriesAreEmittedAndEachSecondTheLastSixtyFour() {
        report(0, RaftStatusReport.RaftRole.FOLLOWER, 1, 1, 60);
        report(50, RaftStatusReport.RaftRole.FOLLOWER, 1, 66, 65);
        report(100, RaftStatusReport.RaftRole.FOLLOWER, 1, 61, 70);
        report(200, RaftStatusReport.RaftRole.FOLLOWER, 1, 71, 70);
        report(1000, RaftStatusReport.RaftRole.FOLLOWER, 1, 71, 70);
        assertThat(asked).startsWith("look 0 0", "look", "look 60 1", "look 70 1");
        assertThat(emitted(LabEvent.Log.class))
                .extracting(it -> it.entries().size())
                .containsExactly(60, 10, 64);
    }

    @Test
    void aBusyNodeIsPolledLessOftenUntilItIsIdle() {
        report(0, RaftStatusReport.RaftRole.LEADER, 1, 1, 64);
        var calm = teller.pause();
        report(100, RaftStatusReport.RaftRole.LEADER, 1, 501, 564);
        assertThat(teller.pause()).isEqualTo(calm.multipliedBy(3));
        report(1100, RaftStatusReport.RaftRole.LEADER, 1, 565, 565);
        assertThat(teller.pause()).isEqualTo(calm);
    }

    @Test
    void replacedEntriesAreNotEmittedAgain() {
        report(0, RaftStatusReport.RaftRole.FOLLOWER, 1, 1, 9);
        report(1000, RaftStatusReport.RaftRole.FOLLOWER, 2, 5, 6);
        assertThat(emitted(LabEvent.Log.class).getLast().entries())
                .extracting(LabEvent.Entry::index, LabEvent.Entry::term)
                .containsExactly(tuple(5L, 2L), tuple(6L, 2L));
    }

    @Test
    void progressIsEmittedWhenItChangesAndOnlyByALeader() {
        report(0, RaftStatusReport.RaftRole.LEADER, 1, 1, 2);
        report(100, RaftStatusReport.RaftRole.LEADER, 1, 1, 2);
        report(200, RaftStatusReport.RaftRole.LEADER, 1, 2, 2);
        report(1000, RaftStatusReport.RaftRole.FOLLOWER, 2, 2, 2);

        assertThat(emitted(LabEvent.Progress.class))
                .extracting(it -> it.peers().getFirst())
                .containsExactly(new LabEvent.PeerIndexes("turtle2", 3, 1), new LabEvent.PeerIndexes("turtle2", 3, 2));
    }
}
