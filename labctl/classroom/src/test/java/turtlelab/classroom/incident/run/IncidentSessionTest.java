package turtlelab.classroom.incident.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.fixture.FakeWorkspace;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.incident.IncidentAttempt;
import turtlelab.classroom.incident.RepairVerdict;
import turtlelab.classroom.incident.canary.ChangeLog;
import turtlelab.classroom.incident.canary.ServedChange;
import turtlelab.classroom.lesson.IncidentRoles;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.labctl.lab.CommandLog;

/** Tests of an open incident whose lab is gone, so that no canary starts. */
class IncidentSessionTest {
    private FakeWorkspace participant;
    private IncidentStore store;

    @BeforeEach
    void openIncident(@TempDir Path folder) throws IOException {
        participant = new FakeWorkspace(folder);
        store = new IncidentStore(participant.workspace().folder());
        store.prepare();
        store.commands().enable();
        var incident = store.builtIn("amnesia").parseIncident().incident();
        store.save(new IncidentAttempt("amnesia", IncidentRoles.DEFAULT.toCast(), false, 1000, List.of(), incident));
    }

    @AfterEach
    void closeWorkspace() {
        participant.close();
    }

    private IncidentSession session() {
        return IncidentSession.of(IncidentEnvironment.of(participant.workspace()))
                .orElseThrow();
    }

    private void ran(long at, String line, int exit) {
        CommandLog.append(store.folder(), new CommandLog.Entry(at, 10, List.of(line.split(" ", -1)), exit));
    }

    @Test
    void eachChangeOfAnyClientCountsOnce() {
        ran(500, "restart", 0); // the setup's
        ran(2000, "ctl role add root", 0);
        ran(3000, "ctl move-leader turtle1", 128);
        ran(4000, "incident hint", 0);
        ran(5000, "status", 0);
        new ChangeLog(store.path()).append(new ServedChange(1900, 2100, "turtle1", "role add"));
        new ChangeLog(store.path()).append(new ServedChange(6000, 7000, "turtle1", "auth enable"));

        var report = session().report();

        assertThat(report.steps()).hasSize(4);
        assertThat(report.changes()).isEqualTo(2);
    }

    @Test
    void aClosedAttemptIsReadBackWithItsSteps() throws Exception {
        participant.up();
        ran(2000, "restart", 0);
        var report = session().report().ended(AttemptRecord.State.REPAIRED, 0);

        store.close(report);

        assertThat(store.last()).contains(report);
    }

    @Test
    void thePageShowsTheHintsThatWerePaidFor() {
        var hints = session().hint();

        var shown = new IncidentEventSource(store.folder()).current().orElseThrow();

        assertThat(shown.hints()).hasSize(1).isEqualTo(hints);
        assertThat(shown.costs()).anyMatch(it -> it.contains("1 hint"));
    }

    @Test
    void withoutItsLabItCanOnlyBeGivenUp() throws Exception {
        assertThat(session().finish()).isEqualTo(RepairVerdict.LAB_GONE.problem());
        assertThat(session().solve(_ -> {})).isEqualTo(RepairVerdict.LAB_GONE.problem());
        assertThat(participant.commands).isEmpty();

        assertThat(session().giveUp().state()).isEqualTo(AttemptRecord.State.GIVEN_UP);
        assertThat(store.isOpen()).isFalse();
    }
}
