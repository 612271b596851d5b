package turtlelab.classroom.seat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.lesson.LessonProgress;

class SeatPolicyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # idle | release after | released | incident | GB | actions
            60     | 600           | false    | false    | 4  | []
            61     | 600           | false    | false    | 0  | [CLOSE_VIEW]
            600    | 600           | false    | false    | 0  | [CLOSE_VIEW]
            601    | 600           | false    | false    | 0  | [CLOSE_VIEW, RELEASE_LAB]
            11     | 10            | false    | false    | 0  | [CLOSE_VIEW, RELEASE_LAB]
            601    | 600           | false    | true     | 0  | [CLOSE_VIEW]
            601    | 600           | true     | false    | 5  | [CLOSE_VIEW]
            601    | 600           | false    | false    | 5  | [CLOSE_VIEW, RELEASE_LAB]
            0      | 600           | false    | true     | 5  | [DELETE_LAB]
            """)
    void aSeatIsKeptWhileItIsInUse(
            int idle, int releaseAfter, boolean isReleased, boolean hasIncident, long gigabytes, String actions) {
        var seat = new SeatPolicy.SeatState(Duration.ofSeconds(idle), isReleased, hasIncident, gigabytes << 30);
        assertThat(SeatPolicy.decide(seat, Duration.ofSeconds(releaseAfter))).hasToString(actions);
    }

    @Test
    void aReleasedLessonReturnsToWhereItWas() {
        var first = LessonProgress.begin("small", 5, 2, 0);

        assertThat(SeatPolicy.planResume(first)).containsExactly("labctl lesson retry");
        assertThat(SeatPolicy.planResume(first.metAt(1))).containsExactly("labctl lesson retry", "labctl lesson solve");
        assertThat(SeatPolicy.planResume(first.next().metAt(1))).isEmpty();
    }
}
