package turtlelab.classroom.room.participant;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.common.base.RecordingClock;

class SeatReporterTest {
    private final FakeRoom room = new FakeRoom();
    private final RecordingClock time = new RecordingClock();
    private final SeatReporter reporter = new SeatReporter(room.client(), time);
    private int second;

    /** Polls each second up to this one; returns the seconds in which a report was sent. */
    private List<Integer> sentUntil(int end, IntUnaryOperator attempts) {
        var sent = new ArrayList<Integer>();
        for (; second < end; second++) {
            int before = room.heard.size();
            int tried = attempts.applyAsInt(second);
            reporter.report(new SeatMessage.At("quorum", 1, false, tried, 0, second, "1"));
            if (room.heard.size() > before) {
                sent.add(second);
            }
            time.pause(Duration.ofSeconds(1));
        }
        return sent;
    }

    @Test
    void itReportsOnChangeAndEveryFiveSeconds() {
        assertThat(sentUntil(14, it -> it < 7 ? 0 : 1)).containsExactly(0, 5, 7, 12);
    }

    @Test
    void anUnreachableRoomIsRetriedWithBackoffAndGetsNoBacklog() {
        room.isGone = true;
        assertThat(sentUntil(170, it -> it)).containsExactly(0, 10, 20, 30, 40, 50, 60, 120);
        assertThat(reporter.isConnected()).isFalse();

        room.isGone = false;
        assertThat(sentUntil(186, _ -> 7)).containsExactly(180, 185);
        assertThat(room.heard.get(8))
                .startsWith("/seat/at {\"lesson\":\"quorum\",\"step\":1,\"met\":false,\"attempts\":7,"
                        + "\"hints\":0,\"seconds\":180,\"version\":\"1\",");
    }

    @Test
    void oneMessageTooManyIsSentAgainAndIsNoOutage() {
        room.status = SeatMessage.RATE_LIMITED;
        assertThat(sentUntil(2, _ -> 0)).containsExactly(0, 1);
        assertThat(reporter.isConnected()).isTrue();
    }
}
