package turtlelab.classroom.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.lesson.format.LessonFixtures;
import turtlelab.classroom.lesson.format.RawLesson;

/** Tests that the page offers the controls which the effect of a step's solution asks for. */
class StepToolsTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            labctl kill turtle1 => process
            labctl fault add disk-slow turtle1 => fault graphs
            labctl replace turtle1 => members
            etcdctl put a b => client
            etcdctl role add app => ''
            labctl time deliver => advance messages stage
            labctl time timeout turtle2 => stage timeout
            labctl time next => advance stage
            labctl time normal => speed stage
            """)
    void aStepOffersTheToolsOfItsSolution(String solution, String tools) {
        var rules = LessonFixtures.with("labctl kill leader", solution).files().get(RawLesson.RULES);
        var files = Map.of(RawLesson.RULES, rules, RawLesson.TEXT, "# kill\n* `labctl status`\n");

        assertThat(String.join(" ", StepTools.of(new RawLesson("small", "small", files).parse(), 1)))
                .isEqualTo(tools);
    }
}
