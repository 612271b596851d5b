package turtlelab.features.timeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.Clock;
import turtlelab.features.process.LineRecorder;
import turtlelab.labctl.fault.schedule.ScriptParser;
import turtlelab.labctl.timeline.FaultSpan;
import turtlelab.labctl.timeline.ProcessState;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;
import turtlelab.labctl.timeline.TimelineText;

class TimelineTest {
    private long nanos;
    private final Timeline timeline = new Timeline(new Clock() {
        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pause(Duration length) {
            nanos += length.toNanos();
        }
    });
    private final LineRecorder first = new LineRecorder(timeline, "first", "./app");
    private final LineRecorder second = new LineRecorder(timeline, "second", "./app");

    private void read(LineRecorder process, String text) {
        nanos += 500_000_000;
        process.beforeRead();
        process.onRead(text.getBytes(UTF_8));
    }

    /** The pipe is seen empty, and then with this line. That takes a second. */
    private void print(LineRecorder process, String line) {
        read(process, "");
        read(process, line + "\n");
    }

    private StateInvariants leaders() {
        return new StateInvariants(
                timeline, List.of("first", "second"), new ProcessState("leading", "not leading"), timeline.now());
    }

    private void inject(FaultSpan.Effect effect, String lane) {
        timeline.addFault(new FaultSpan(effect, "a fault", "", List.of(lane), timeline.now(), Optional.empty()));
    }

    private int inject(String words, String script) {
        return timeline.addFault(new FaultSpan(
                FaultSpan.Effect.OTHER, words, script, List.of("first"), timeline.now(), Optional.empty()));
    }

    @Test
    void anOverlapIsReportedWithBothLinesAndMarked() {
        print(first, "leading <now>");
        print(second, "leading too");
        print(first, "not leading");

        assertThatThrownBy(leaders()::requireNoOverlap)
                .hasMessageContainingAll("first and second", "for 1.000 s:", "| leading <now>", "| leading too");
        assertThat(new TimelineText(timeline).excerpt(timeline.now()).lines().filter(it -> it.startsWith("!")))
                .containsExactly("!   2.000 s  second    | leading too", "!   3.000 s  first     | not leading");
        assertThat(TimelinePicture.draw(timeline, timeline.now()))
                .contains("were both between", "&lt;now&gt;")
                .doesNotContain("<now>");
    }

    @Test
    void overlapsAreFoundExactlyWhereAModelHasThem() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new SplittableRandom(seed);
            var run = new TimelineTest();
            var leading = new HashSet<>(Set.of(run.first));
            run.print(run.first, "leading");
            boolean overlaps = false;
            for (int i = 0; i < 8; i++) {
                var process = random.nextBoolean() ? run.first : run.second;
                boolean leads = random.nextInt(4) == 0;
                run.print(process, leads ? "leading" : "not leading");
                var _ = leads ? leading.add(process) : leading.remove(process);
                overlaps |= leading.size() == 2;
            }
            assertThat(catchThrowable(run.leaders()::requireNoOverlap) != null)
                    .as("seed %d", seed)
                    .isEqualTo(overlaps);
        }
    }

    @Test
    void aLineThatIsReadLateIsNoOverlap() {
        print(first, "leading");
        print(second, "leading");
        read(first, "not leading\n");

        assertThat(catchThrowable(leaders()::requireNoOverlap)).isNull();
    }

    @Test
    void anExitEndsTheStateButAPauseDoesNot() {
        print(second, "leading");
        second.onExit(137);
        print(first, "leading");
        leaders().requireNoOverlap();

        inject(FaultSpan.Effect.PROCESS_PAUSE, "first");
        print(new LineRecorder(timeline, "second", "./app"), "leading");
        assertThatThrownBy(leaders()::requireNoOverlap).hasMessageContainingAll("still are", "fencing");
    }

    @Test
    void aLineCountsWhenItArrivesInPiecesAndWithoutItsEnd() {
        read(first, "lead");
        assertThatThrownBy(leaders()::requireNoOverlap).hasMessageContaining("not exercised");
        read(first, "ing");
        leaders().requireExactlyOne(timeline.now());
    }

    @Test
    void aHandoverIsNotExactlyOneThroughout() {
        print(first, "leading");
        var since = timeline.now();
        leaders().requireExactlyOne(since);
        assertThatThrownBy(() -> leaders().requireExactlyOne(Duration.ZERO)).hasMessageContaining("no process");

        print(first, "not leading");
        print(second, "leading");
        assertThatThrownBy(() -> leaders().requireExactlyOne(since)).hasMessageContaining("first did not stay");
    }

    @Test
    void onlyACheckThatNeedsDiscardedOutputFails() {
        print(first, "leading" + "\nnoise".repeat(100_000));
        print(second, "leading");
        var later = timeline.now();
        print(first, "done");

        assertThatThrownBy(leaders()::requireNoOverlap).hasMessageContaining("discarded output of the process first");
        new OrderInvariant(timeline, later).require("second", "leading", "first", "done");
        assertThatThrownBy(() -> new OrderInvariant(timeline, later).require("first", "done", "second", "leading"))
                .hasMessageContaining("had not printed");
    }

    @Test
    void theScriptCountsFromTheFirstStepWithAFault() {
        print(first, "up");
        timeline.add(TimelineEvent.Kind.STEP, "", "When");
        read(first, "");
        timeline.endFault(inject("kill turtle2", "kill leader"), timeline.now());
        inject("isolate first", "isolate first");
        var script = ReplayScript.of(timeline, Duration.ofSeconds(4), 7).orElseThrow();

        assertThat(script)
                .endsWith("at 500ms: kill leader, for 100ms # kill turtle2\nat 500ms: isolate first, for 2.5s\n");
        assertThat(ScriptParser.parse("replay", script).hasRealClock()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "PROCESS_PAUSE, first, true",
        "PROCESS_PAUSE, second, false",
        "FAST_CLOCK, turtle1, true",
        "OTHER, first, false"
    })
    void fencingIsAdvisedOnlyForAFaultThatTheOldLeaderCannotNotice(
            FaultSpan.Effect effect, String lane, boolean isAdvised) {
        print(first, "leading");
        inject(effect, lane);
        print(second, "leading");
        print(first, "not leading");

        var failure = catchThrowable(leaders()::requireNoOverlap).toString();

        assertThat(failure.contains("fencing token")).as(failure).isEqualTo(isAdvised);
    }
}
