package turtlelab.node.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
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
        var due = new ArrayList<Integer>();
        for (int i = 1; i <= times; i++) {
            if (complaints.isDue(List.of())) {
                due.add(i);
            }
        }
        return due;
    }
}
