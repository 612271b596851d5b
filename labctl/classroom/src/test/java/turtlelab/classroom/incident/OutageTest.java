package turtlelab.classroom.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutageTest {
    @Test
    void longGapsAreOutagesAlsoAtTheBeginningAndTheEnd() {
        var acknowledged = List.of(-9_000L, 4_000L, 4_500L, 6_000L, 20_000L, 99_000L);
        assertThat(Outage.between(acknowledged, 30_000))
                .containsExactly(new Outage(0, 4_000), new Outage(6_000, 20_000), new Outage(20_000, 30_000));
    }

    @Test
    void aSteadyCanaryHasNone() {
        assertThat(Outage.between(List.of(500L, 1_000L), 1_400)).isEmpty();
    }
}
