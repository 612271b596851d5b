package turtlelab.labctl.view.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Event.Condition;
import turtlelab.classroom.event.Event.Office;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.join.base.HandClock;
import turtlelab.labctl.client.NodeStatus;

class VitalsTest {
    private static final Optional<NodeProcess> RUNS = Optional.of(new NodeProcess(7, false, 0));

    private final HandClock time = new HandClock();
    private final List<Event> told = new ArrayList<>();
    private final Vitals vitals = new Vitals("t1", time, told::addAll);

    private void answer(long leader, boolean full) {
        var status = new NodeStatus(1, leader, 4, 9, 8, 5, false, "3.4", false, full);
        vitals.answered(status, Optional.of("t" + leader).filter(_ -> leader != 0));
    }

    private static Event.Node node(Condition condition, String reason) {
        return new Event.Node("t1", condition, reason);
    }

    @Test
    void nothingIsSaidBeforeTheFirstQuestionHasHadItsTime() {
        vitals.found(RUNS);
        assertThat(told).isEmpty();

        vitals.silent();
        vitals.report();
        assertThat(told).containsExactly(node(Condition.UNKNOWN, "it does not respond"));
    }

    @Test
    void aSecondOfSilenceMakesItUnknown() throws InterruptedException {
        answer(1, false);
        assertThat(told).endsWith(node(Condition.HEALTHY, ""));

        time.pause(Duration.ofSeconds(1));
        vitals.report();
        assertThat(told).endsWith(node(Condition.UNKNOWN, "it does not respond"));
        assertThat(vitals.revision()).isEmpty();
    }

    @Test
    void itsComplaintIsItsOwn() {
        answer(0, false);
        assertThat(told).endsWith(node(Condition.UNHEALTHY, "it has no leader"));
        answer(2, true);
        assertThat(told).endsWith(node(Condition.UNHEALTHY, "the database is full"));
    }

    @Test
    void aLateAnswerDoesNotWakeTheDead() {
        vitals.found(Optional.empty());
        answer(1, false);

        assertThat(told).endsWith(node(Condition.STOPPED, ""));
    }

    @Test
    void theStatusIsToldOnlyWhileTheLensIsSilent() throws InterruptedException {
        vitals.seen(new Event.Role("t1", Office.CANDIDATE, 5, Optional.empty(), Optional.of("t1")));
        told.clear();
        answer(1, false);
        assertThat(told).isEmpty();

        time.pause(Duration.ofSeconds(1));
        answer(1, false);
        assertThat(told)
                .startsWith(
                        new Event.Role(
                                "t1", Office.LEADER, 4, Optional.of("t1"), Optional.empty()));
    }
}
