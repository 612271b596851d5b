package turtlelab.node.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LogBackoffTest {
    private final LogBackoff complaints = new LogBackoff();

    @Test
    void anUnchangedWarningBacksOffButNeverStops() {
        assertThat(due(400)).containsExactly(1, 2, 4, 8, 16, 32, 64, 128, 228, 328);
    }

    @Test
    void aChangedWarningIsDueAtOnce() {
        due(70);
        assertThat(complaints.isDue(List.of("turtle2"))).isTrue();
        assertThat(complaints.isDue(List.of("turtle2"))).isTrue();
        assertThat(complaints.isDue(List.of("turtle2"))).isFalse();
    }

    private List<Integer> due(int times) {
        return IntStream.rangeClosed(1, times)
                .filter(_ -> complaints.isDue(List.of()))
                .boxed()
                .toList();
    }
}
