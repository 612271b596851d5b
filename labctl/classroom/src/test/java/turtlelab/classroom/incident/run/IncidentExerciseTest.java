package turtlelab.classroom.incident.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.fixture.FakeWorkspace;
import turtlelab.classroom.incident.canary.OrderLog;
import turtlelab.classroom.incident.canary.ShopStore;
import turtlelab.classroom.lesson.IncidentRoles;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.lesson.run.LessonEnvironment;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.EngineChoice;

/** Tests that an incident's files are set up, graded and solved, on a lab of fake nodes. */
class IncidentExerciseTest {
    private static final String RULES = """
            title: A turtle is missing
            minutes: 4
            start:
              nodes: 3
              relay: none
              keys: { shop/price: "10" }
              then:
                - { place-orders: turtle1, times: 3 }
                - { overwrite: counter, times: 20 }
                - cache-price: turtle1
                - %s
            incident:
              par-steps: 1
              symptoms: [{ now: { node: turtle3, is: stopped }, else: It still runs. }]
              check:
                - { now: { running: 3 }, else: "{turtle3.name} is missing." }
                - { now: { missing-orders: 0, price: current }, else: The shop is out of date. }
              hints: [Look.]
              solve: [{ launch: turtle3 }, { replay-orders: turtle1 }]
              signs: [{ command: labctl status, matches: status, shows: a stopped node }]
            """;
    private static final String TEXT =
            "# pager\nWhere is {turtle3.name}?\n# cause\nA kill.\n# repair\nA start.\n# worse\nWaiting.\n";

    private FakeWorkspace participant;
    private IncidentEnvironment host;
    private IncidentStore store;

    @BeforeEach
    void openFolder(@TempDir Path folder) throws IOException {
        participant = new FakeWorkspace(folder);
        var lessons = new LessonEnvironment(participant.workspace());
        host = IncidentEnvironment.of(participant.workspace(), lessons.live(lessons.described()));
        store = new IncidentStore(host.folder());
        store.prepare();
    }

    @AfterEach
    void stopNodes() {
        participant.close();
    }

    private IncidentExercise setUp(String cause) throws InterruptedException {
        var files = Map.of(RawLesson.RULES, RULES.formatted(cause), RawLesson.TEXT, TEXT);
        var target = new LessonTarget(EngineChoice.of(Engine.ETCD), false);
        return IncidentExercise.setUp(host, new RawLesson("outage", "outage", files), IncidentRoles.DEFAULT, target);
    }

    @Test
    void theProblemLastsUntilTheSolutionHasRun() throws Exception {
        var exercise = setUp("kill: turtle3");
        assertThat(new OrderLog(store.path()).orders()).hasSize(3);
        assertThat(exercise.describe().pager()).contains("Where is turtle3?");
        assertThat(exercise.findProblem()).contains("turtle3 is missing.");

        assertThat(exercise.solve(_ -> {})).isEmpty();

        assertThat(exercise.findProblem()).isEmpty();
    }

    @Test
    void aPriceThatTheShopHasMissedIsAProblem() throws Exception {
        var exercise = setUp("kill: turtle3");
        exercise.solve(_ -> {});
        var lab = participant.lab();

        assertThat(new ShopStore(lab.client(lab.spec().node("turtle1"))).put(ShopStore.PRICE, "11"))
                .isTrue();

        assertThat(exercise.findProblem()).contains("The shop is out of date.");
    }

    @Test
    void anIncidentWithoutItsSymptomDoesNotBegin() {
        assertThatThrownBy(() -> setUp("kill: turtle2")).hasMessageContaining("a symptom is missing: It still runs.");
    }
}
