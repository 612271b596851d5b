package turtlelab.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.checker.history.HistoryLine;

class HostStallsTest {
    private final HostStalls stalls = new HostStalls();

    @BeforeEach
    void stallTwice() {
        stalls.accept(new HistoryLine.Stall(10, 20));
        stalls.accept(new HistoryLine.Stall(50, 70));
    }

    @ParameterizedTest
    @CsvSource({"9, 0", "10, 20", "49, 20", "50, 70"})
    void aStallExcusesNothingBeforeIt(long time, long lastEnd) {
        assertThat(stalls.lastEnd(time)).isEqualTo(lastEnd);
    }

    @ParameterizedTest
    @CsvSource({"0, 10, 10", "5, 100, 65", "15, 55, 30", "20, 50, 30", "55, 60, 0"})
    void onlyTheStalledPartOfAnIntervalIsLeftOut(long from, long to, long running) {
        assertThat(stalls.runningTime(from, to)).isEqualTo(running);
    }
}
