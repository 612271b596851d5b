package turtlelab.classroom.view.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEvent.Health;
import turtlelab.classroom.event.LabEvent.RaftRole;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeProcess;

class NodeHealthTrackerTest {
    private static final Optional<NodeProcess> RUNS = Optional.of(new NodeProcess(7, false, 0));

    private final RecordingClock time = new RecordingClock();
    private final List<LabEvent> told = new ArrayList<>();
    private final NodeHealthTracker healthTracker = new NodeHealthTracker("t1", time, told::addAll);

    private void respond(long leader, boolean full) {
        var status = new NodeStatus(1, leader, 4, 9, 8, 5, false, "3.4", false, full, 0);
        healthTracker.onStatus(status, leader == 0 ? Optional.empty() : Optional.of("t" + leader));
    }

    private static LabEvent.Node node(Health health, String reason) {
        return new LabEvent.Node("t1", health, reason);
    }

    @Test
    void nothingIsPublishedBeforeTheFirstRequestCompletes() {
        healthTracker.onProcess(RUNS);
        assertThat(told).isEmpty();

        healthTracker.onNoResponse();
        healthTracker.report();
        assertThat(told).containsExactly(node(Health.UNKNOWN, "it does not respond"));
    }

    @Test
    void onlyARequestWithoutAResponseForASecondMakesItUnknown() throws InterruptedException {
        respond(1, false);
        time.pause(Duration.ofMinutes(1));
        healthTracker.report();
        healthTracker.onRequest();
        assertThat(told).endsWith(node(Health.HEALTHY, ""));

        time.pause(Duration.ofSeconds(1));
        healthTracker.report();
        assertThat(told).endsWith(node(Health.UNKNOWN, "it does not respond"));
        assertThat(healthTracker.revision()).isEmpty();
    }

    @Test
    void theReasonComesFromTheNodesOwnStatus() {
        respond(0, false);
        assertThat(told).endsWith(node(Health.UNHEALTHY, "it knows no leader"));
        respond(2, true);
        assertThat(told).endsWith(node(Health.UNHEALTHY, "the NOSPACE alarm is raised"));
    }

    @Test
    void aLateResponseDoesNotMarkAStoppedNodeHealthy() {
        healthTracker.onProcess(Optional.empty());
        respond(1, false);

        assertThat(told).endsWith(node(Health.STOPPED, ""));
    }

    @Test
    void theStatusIsPublishedOnlyWhileTheInspectorIsSilent() {
        healthTracker.onRole(new LabEvent.Role("t1", RaftRole.CANDIDATE, 5, Optional.empty(), Optional.of("t1")));
        told.clear();
        respond(1, false);
        assertThat(told).isEmpty();

        healthTracker.onInspectorSilent();
        respond(1, false);
        assertThat(told).startsWith(new LabEvent.Role("t1", RaftRole.LEADER, 4, Optional.of("t1"), Optional.empty()));
    }
}
