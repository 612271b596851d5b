package turtlelab.features.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.RecordingClock;
import turtlelab.features.abilities.ProcessOutputs;
import turtlelab.features.lab.ScenarioWarnings;
import turtlelab.features.process.OutputMarks;
import turtlelab.features.process.ProcessOutput;
import turtlelab.labctl.timeline.ProcessState;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;

/** The steps about output, on a process that has printed "old" before a fault, and "new new" after it. */
class OutputStepsTest implements ProcessOutputs {
    private static final Duration ONCE = Duration.ZERO;

    private final RecordingClock clock = new RecordingClock();
    private final Timeline timeline = new Timeline(clock);
    private final OutputMarks marks = new OutputMarks(timeline, "app");
    private final ScenarioWarnings warnings = new ScenarioWarnings();
    private final List<String> log = new ArrayList<>();
    private final List<String> awaited = new ArrayList<>();
    private final OutputSteps steps = new OutputSteps(() -> this, () -> warnings, log::add);
    private OptionalInt exitCode = OptionalInt.empty();

    @BeforeEach
    void printAroundAFault() {
        print("old");
        marks.markFault(timeline.now(), true);
        print("new new");
    }

    private void print(String line) {
        clock.pause(Duration.ofSeconds(1));
        timeline.addOfProcess("app", TimelineEvent.Kind.OUTPUT, timeline.now(), line);
        clock.pause(Duration.ofSeconds(1));
    }

    @Override
    public OutputMarks marksOf(String name) {
        return marks;
    }

    @Override
    public ProcessOutput outputSinceFault(String name) {
        return marks.sinceFault();
    }

    @Override
    public Duration awaitOutput(Collection<String> names) {
        awaited.addAll(names);
        return timeline.now();
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }

    @Override
    public ProcessOutput outputOfRun(String name) {
        return marks.sinceStart();
    }

    @Override
    public OptionalInt exitCodeOf(String name) {
        return exitCode;
    }

    @Override
    public boolean followsFault() {
        return true;
    }

    private void run(String step, String text) {
        switch (step) {
            case "prints" -> steps.prints(ONCE, "app", text);
            case "prints twice" -> steps.printsTimes(ONCE, "app", text, 2);
            case "matches" -> steps.printsMatch(ONCE, "app", text);
            case "lacks" -> steps.hasNotPrinted("app", text);
            case "prints since" -> steps.printsSinceFault(ONCE, "app", text);
            case "prints twice since" -> steps.printsTimesSinceFault(ONCE, "app", text, 2);
            case "matches since" -> steps.printsMatchSinceFault(ONCE, "app", text);
            case "lacks since" -> steps.hasNotPrintedSinceFault("app", text);
            case "does not print" -> steps.doesNotPrint(ONCE, "app", text);
            default -> throw new IllegalArgumentException(step);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        prints             | new   | passes
        prints             | old   | warns
        prints             | n.w   | fails
        prints twice       | new   | passes
        prints twice       | old   | fails
        matches            | ^n.w  | passes
        matches            | ^o.d$ | warns
        matches            | ^ew   | fails
        lacks              | other | passes
        lacks              | old   | fails
        prints since       | new   | passes
        prints since       | old   | fails
        prints twice since | new   | passes
        prints twice since | w n   | fails
        matches since      | n.w   | passes
        matches since      | o.d   | fails
        lacks since        | old   | passes
        lacks since        | new   | fails
        does not print     | old   | passes
        does not print     | new   | warns
        """)
    void aStepSearchesItsPartOfTheOutput(String step, String text, String outcome) {
        if (outcome.equals("fails")) {
            assertThatThrownBy(() -> run(step, text)).isInstanceOf(AssertionError.class);
        } else {
            run(step, text);
        }

        steps.reportSilentProcesses();
        assertThat(warnings.all()).hasSize(outcome.equals("warns") ? 1 : 0);
        assertThat(awaited)
                .as("an absence is checked on all output so far")
                .hasSize(step.matches("lacks.*|does.*") ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prints", "matches", "prints since", "matches since"})
    void theMatchingLineIsShownIfItHasMoreThanTheText(String step) {
        run(step, "new new");
        run(step, "new");

        assertThat(log).containsExactly("Matched: new new");
    }

    @Test
    void anAbsenceProvesNothingOfAProcessThatPrintsNothingOrHasExited() {
        steps.hasNotPrinted("mute", "ERROR");
        steps.reportSilentProcesses();
        assertThat(warnings.all()).singleElement().asString().contains("mute printed nothing at all");

        exitCode = OptionalInt.of(3);
        assertThatThrownBy(() -> run("does not print", "ERROR")).hasMessageContaining("it has exited with 3");
    }

    @Test
    void aRunningProcessIsInTheStateThatItPrintedLast() {
        var names = List.of("app", "app");
        assertThat(steps.inState(names, new ProcessState("new", "old"))).containsExactly("app");
        assertThat(steps.inState(names, new ProcessState("old", "new"))).isEmpty();
        assertThat(steps.inState(names, new ProcessState("up", "down"))).isEmpty();
        assertThat(timeline.shownState("app")).contains(new ProcessState("up", "down"));

        exitCode = OptionalInt.of(0);
        assertThat(steps.inState(names, new ProcessState("new", "old"))).isEmpty();
    }

    @Test
    void outputThatWasDiscardedFailsTheStepsThatNeedAllOfIt() {
        timeline.markDiscarded("app");

        assertThatThrownBy(() -> run("lacks", "ERROR")).hasMessageContaining("not all of it was searched");
        assertThatThrownBy(() -> steps.inState(List.of("app"), new ProcessState("up", "down")))
                .hasMessageContaining("has discarded output");
        assertThat(steps.inState(List.of("app"), new ProcessState("new", "old")))
                .hasSize(1);
    }

    @Test
    void aProcessThatHasExitedIsNotWaitedFor() {
        exitCode = OptionalInt.of(1);

        assertThatThrownBy(() -> steps.prints(Duration.ofDays(1), "app", "never"))
                .hasMessageContaining("does not contain \"never\", and it has exited; it printed:\nold");
    }

    @Test
    void aStepThatWouldAlwaysPassIsRefused() {
        assertThatThrownBy(() -> run("prints", "")).hasMessageContaining("always pass");
        assertThatThrownBy(() -> steps.printsTimes(ONCE, "app", "x", 0)).hasMessageContaining("always pass");
    }
}
