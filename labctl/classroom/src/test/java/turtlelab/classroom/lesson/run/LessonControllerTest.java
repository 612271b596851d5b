package turtlelab.classroom.lesson.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.fixture.FakeWorkspace;
import turtlelab.classroom.incident.canary.ShopStore;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.labctl.lab.EngineChoice;

/** Tests that the engine's effects are carried out, on a lab of fake nodes. */
class LessonControllerTest {
    private static final RawLesson LESSON = new RawLesson(
            "small",
            "small",
            Map.of(
                    RawLesson.RULES,
                    """
            title: Small
            goal: You can.
            minutes: 5
            start: { engine: etcd, nodes: 3, relay: none, keys: { color: green } }
            steps:
              - name: kill
                check:
                  - { once: { ran: kill turtle3, running: 2 }, else: Kill it. }
                  - { never: { node: turtle2, is: stopped }, else: Not that one. }
                  - { now: { key: color, value: green }, else: The key is gone. }
                hints: [First., Second.]
                solve: [labctl kill turtle3]
              - name: back
                before: [labctl status]
                question: { ask: Who was away }
                check:
                  - { now: { running: 3 }, else: Start it. }
                  - { once: { answered: turtle3 }, else: Say who. }
                solve:
                  - labctl start turtle3
                  - until: { running: 3 }
                  - answer: turtle3
            why: That is why.
            """,
                    RawLesson.TEXT,
                    "# kill\n* `labctl kill turtle3`\n# back\nBring {turtle3.name} back.\n"));

    private FakeWorkspace participant;
    private LessonController controller;

    @BeforeEach
    void openFolder(@TempDir Path folder) throws IOException {
        participant = new FakeWorkspace(folder);
        controller = new LessonController(new LessonEnvironment(participant.workspace()));
    }

    @AfterEach
    void stopNodes() {
        participant.close();
    }

    private CheckedStep start(int step) throws InterruptedException {
        controller.start(LESSON, Optional.empty(), new LessonTarget(EngineChoice.TURTLED, false), false, step);
        return check();
    }

    private CheckedStep check() throws InterruptedException {
        return controller.checker().check().orElseThrow();
    }

    @Test
    void aLessonIsPlayedToItsEndAndStopped() throws Exception {
        var first = start(1);
        assertThat(first.unmet()).singleElement().asString().startsWith("Kill it.");
        assertThat(controller.run(first, 1, _ -> {})).isTrue();
        assertThat(check().progress().met()).isTrue();

        controller.next(check(), false);
        assertThat(check().text()).contains("Bring turtle3 back.");
        assertThat(controller.solve(check(), LessonStep.Variant.SOLVE, _ -> {})).isEmpty();
        assertThat(check().progress().isFinished()).isTrue();

        controller.stop();
        assertThat(participant.driver.running()).isEmpty();
        assertThat(new ProgressStore(participant.workspace().folder()).finished())
                .containsExactly("small");
    }

    @Test
    void aLateParticipantGetsTheLabThatTheEarlierSolutionsLeave() throws Exception {
        assertThat(start(2).progress().step()).isEqualTo(2);
        assertThat(participant.commands).containsSubsequence("kill turtle3", "status");
        assertThat(participant.driver.running()).hasSize(2);
    }

    @Test
    void aRetryLeadsOutOfADeadEndAndKeepsTheHints() throws Exception {
        controller.checker().update(start(1), new LessonEvent.HintRequested());
        participant.type("kill turtle2");
        assertThat(check().isDeadEnd()).isTrue();
        assertThat(new ProgressStore(participant.workspace().folder()).isAtDeadEnd())
                .isTrue();

        controller.retry(check().progress(), 1, false);

        assertThat(check().isDeadEnd()).isFalse();
        assertThat(check().hints()).containsExactly("First.");
    }

    @Test
    void aLabThatWasTakenDownIsMissedAndNothingRunsWithoutIt() throws Exception {
        start(1);
        participant.type("down");
        assertThat(check().isLabMissing()).isTrue();

        participant.up();
        assertThatThrownBy(() -> controller.run(check(), 1, _ -> {})).hasMessageContaining("is gone");
    }

    @Test
    void anUndoWithoutAMoveLeavesTheLabAlone() throws Exception {
        var session = start(1);
        participant.driver.acts.clear();

        assertThatThrownBy(() -> controller.undo(session, OptionalInt.empty())).hasMessageContaining("no move to undo");
        assertThat(participant.driver.acts).isEmpty();
    }

    @Test
    void aLabWithTheUsersKeysIsNotReplacedWithoutConsent() throws Exception {
        participant.up();
        var lab = participant.lab();
        assertThat(new ShopStore(lab.client(lab.spec().node("turtle1"))).put("mine", "1"))
                .isTrue();

        assertThatThrownBy(() -> start(1)).hasMessageContaining("--replace");
        assertThat(participant.driver.running()).hasSize(3);
    }

    @Test
    void theViewGetsTheStepWithItsCommands() throws Exception {
        start(1);

        var workspace = participant.workspace();
        var programs = workspace.session().context().programLocator();
        var event = (LabEvent.Lesson) new LessonEventSource(workspace.folder(), workspace::find, programs)
                .poll()
                .orElseThrow();

        assertThat(event.step()).isOne();
        assertThat(event.controls().orElseThrow().commands()).containsExactly("labctl kill turtle3");
    }
}
