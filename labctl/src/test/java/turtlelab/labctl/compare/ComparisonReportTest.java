package turtlelab.labctl.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.compare.ComparisonReport.Variant;
import turtlelab.labctl.compare.WriteTimeline.Mark;

class ComparisonReportTest {

    private static final Duration STEP = Duration.ofMillis(100);

    private static WriteTimeline timeline(String drawn, Mark... marks) {
        var acknowledged = drawn.chars().mapToObj(sign -> sign == '#').toList();
        return new WriteTimeline(STEP, acknowledged, List.of(marks));
    }

    private static Mark mark(int millis, String what) {
        return new Mark(Duration.ofMillis(millis), what);
    }

    @Test
    void theLongestOutageIsTheLongestRunOfLostWrites() {
        var writeTimeline = timeline("##..#....#.");
        assertThat(writeTimeline.longestOutage()).isEqualTo(Duration.ofMillis(400));
        assertThat(writeTimeline.lost()).isEqualTo(7);
        assertThat(timeline("####").longestOutage()).isZero();
    }

    @Test
    void theFirstWriteIsTheFirstThatWasAcknowledged() {
        assertThat(timeline("...#.#").firstWrite()).isEqualTo(Duration.ofMillis(300));
        assertThat(timeline("...").firstWrite()).isEqualTo(Duration.ofMillis(300));
    }

    @Test
    void bothVariantsAreDrawnOnOneScaleWithTheirMarksBelow() {
        var comparison = new ComparisonReport(
                "One becomes two.",
                List.of(
                        new Variant("at once", timeline("##..##", mark(230, "added"), mark(260, "started")), "a hole"),
                        new Variant("later", timeline("######", mark(590, "added")), "no hole")));
        assertThat(comparison.lines(80))
                .containsExactly(
                        "One becomes two.",
                        "Each cell is 100 ms: # writes were acknowledged within 500 ms, . not all were.",
                        "",
                        "at once  ##..##",
                        "           12",
                        "  1 added 0.2 s, 2 started 0.3 s",
                        "",
                        "later    ######",
                        "              1",
                        "  1 added 0.6 s",
                        "",
                        "at once: a hole",
                        "later: no hole");
    }

    @Test
    void aCellOnANarrowTerminalCoversSeveralWritesAndHidesNoLostOne() {
        var acknowledged = IntStream.range(0, 60).mapToObj(i -> i != 31).toList();
        var writeTimeline = new WriteTimeline(STEP, acknowledged, List.of(mark(3100, "lost")));
        var lines = new ComparisonReport("", List.of(new Variant("way", writeTimeline, ""))).lines(25);
        assertThat(lines)
                .contains(
                        "Each cell is 300 ms: # writes were acknowledged within 500 ms, . not all were.",
                        "way  ##########.#########",
                        "               1");
    }

    @Test
    void jsonIncludesEveryWrite() {
        var variant = new Variant("way", timeline(".##", mark(40, "started")), "");
        assertThat(new ComparisonReport("title", List.of(variant)).json())
                .contains("\"title\":\"title\"")
                .contains("\"strip\":\".##\"")
                .contains("\"longestOutageMillis\":100")
                .contains("\"marks\":[{\"atMillis\":40,\"what\":\"started\"}]");
    }
}
