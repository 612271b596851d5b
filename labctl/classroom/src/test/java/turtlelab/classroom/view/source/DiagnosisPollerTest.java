package turtlelab.classroom.view.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.client.NodeStatus;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.diagnosis.Cause;
import turtlelab.labctl.lab.diagnosis.Finding;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.diagnosis.RepairStep;

class DiagnosisPollerTest {
    @Test
    void aCauseIsShownAtItsNodeAndAnnouncedOnce() {
        var states = new ArrayList<LabEvent>();
        var notes = new ArrayList<LabEvent>();
        var node = TestLabs.nodes(1).getFirst();
        var tracker = new NodeHealthTracker(node.name(), new RecordingClock(), states::addAll);
        tracker.onStatus(new NodeStatus(1, 1, 4, 9, 9, 5, false, "3.5.30", false, false, 0), Optional.of(node.name()));
        var nodes = Map.of(node.name(), tracker);
        var finding = new Finding(Cause.DATA_DIVERGED, true, Optional.of(node), "it differs", List.of(), List.of());
        var step = new RepairStep(
                RepairStep.Action.REPLACE, List.of("replace", node.name()), "", RepairStep.Loss.NONE, List.of());
        var diagnosis = new LabDiagnosis(List.of(finding), List.of(step), List.of(), Optional.empty());
        var poller = new DiagnosisPoller(new RecordingClock(), notes::add);

        poller.show(diagnosis, nodes);
        poller.show(diagnosis, nodes);
        assertThat(states).endsWith(new LabEvent.Node(node.name(), LabEvent.Health.UNHEALTHY, "it differs"));
        assertThat(notes).singleElement().asString().contains("it differs", "`labctl replace turtle1`");

        poller.show(LabDiagnosis.NONE, nodes);
        assertThat(states).endsWith(new LabEvent.Node(node.name(), LabEvent.Health.HEALTHY, ""));
    }

    @Test
    void slowDiagnosesTakeAtMostAQuarterOfTheTime() throws InterruptedException {
        assertThat(startsOfDiagnoses(Duration.ofSeconds(40), Duration.ofMinutes(6)))
                .containsExactly(5L, 165L, 325L);
    }

    @Test
    void aQuickDiagnosisRunsAtEveryPollButTheFirst() throws InterruptedException {
        assertThat(startsOfDiagnoses(Duration.ofSeconds(1), Duration.ofSeconds(20)))
                .containsExactly(5L, 11L, 17L);
    }

    /** Polls a lab whose trouble lasts for that time, and returns the second at which each diagnosis began. */
    private static List<Long> startsOfDiagnoses(Duration cost, Duration trouble) throws InterruptedException {
        var time = new RecordingClock();
        long began = time.nanos();
        var starts = new ArrayList<Long>();
        var poller = new DiagnosisPoller(time, _ -> {});
        DiagnosisPoller.DiagnosisSource source = () -> {
            starts.add(time.since(began).toSeconds());
            time.pause(cost);
            return LabDiagnosis.NONE;
        };
        while (time.since(began).compareTo(trouble) < 0) {
            var _ = poller.poll(true, source, Map.of());
            time.pause(DiagnosisPoller.INTERVAL);
        }
        return starts;
    }
}
