package turtlelab.classroom.lesson.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.fixture.FakeWorkspace;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.labctl.lab.EngineChoice;

/** Tests that each kind of check gets its facts from the lab. The fake nodes have two keys below {@code app/}. */
class StepCheckerTest {
    private static final String RULES = """
            title: Small
            goal: You can.
            minutes: 5
            start: { engine: etcd, nodes: 3, relay: none, keys: { app/color: green, app/size: "9" } }
            learn:
              color: { value-of: app/color }
              peers: { metric: etcd_network_active_peers, node: turtle2 }
            steps:
              - name: look
                check: [{ now: { %s }, else: Not yet. }]
                solve: [labctl status]
            why: That is why.
            """;

    private FakeWorkspace participant;

    @BeforeEach
    void openFolder(@TempDir Path folder) throws IOException {
        participant = new FakeWorkspace(folder);
    }

    @AfterEach
    void stopNodes() {
        participant.close();
    }

    private CheckedStep check(String clauses) throws InterruptedException {
        var files = Map.of(
                RawLesson.RULES, RULES.formatted(clauses), RawLesson.TEXT, "# look\nIt is {color} at {peers}.\n");
        var controller = new LessonController(new LessonEnvironment(participant.workspace()));
        controller.start(
                new RawLesson("small", "small", files),
                Optional.empty(),
                new LessonTarget(EngineChoice.TURTLED, false),
                false,
                1);
        return controller.checker().check().orElseThrow();
    }

    @Test
    void whatTheLabHasMeetsTheStepAndFillsItsText() throws Exception {
        var step = check("key: app/color, local-value: green, leased: false, prefix: app/, amount: 2, alarm: none");

        assertThat(step.unmet()).isEmpty();
        assertThat(step.text()).contains("It is green at 1.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key: app/color, local-value: blue             | turtle1 has green
            key: app/color, previous: blue                | previous value
            key: app/color, leased: true                  | has a lease: false
            key: app/shape, written-since: app/color      | app/shape was not found
            prefix: app/, amount: 3                       | keys under app/: 2
            metric: etcd_network_active_peers, amount: 2  | turtle3: 1
            defragmented: 1                               | defragmented: none
            compacted: 2                                  | revision 2 is compacted: false
            v2-ttl: /sessions, amount: at least 5         | the longest TTL in /sessions: 0
            denied: 'ada:secret read app/color'           | allowed
            snapshots: 1                                  | snapshots
            incident: repaired                            | none
            """)
    void anUnmetCheckSaysWhatWasObserved(String clauses, String observed) throws Exception {
        assertThat(check(clauses).unmet())
                .singleElement()
                .asString()
                .startsWith("Not yet.")
                .contains(observed);
    }
}
