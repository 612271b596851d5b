package turtlelab.labctl.check;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.labctl.check.NodeExitTracker.NONE;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeExitTrackerTest {
    private final List<String> log = new ArrayList<>(List.of("panic: long ago", "0 stopped gracefully"));
    private final List<String> reports = new ArrayList<>();
    private final NodeExitTracker tracker =
            new NodeExitTracker(1, new NodeLogReader(() -> List.copyOf(log)), new NodeExitTracker.Listener() {
                @Override
                public void processChanged(boolean running) {
                    reports.add(running ? "up" : "down");
                }

                @Override
                public void crashed(List<String> logLines) {
                    reports.add("crash " + logLines);
                }
            });

    @Test
    void anExitWithoutACauseIsACrashWhateverTheOlderLogSays() {
        log.add("1 serving");
        tracker.poll(NONE, false);
        tracker.poll(NONE, false);
        assertThat(reports).containsExactly("crash [1 serving]", "down");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1 stopped gracefully",
                "1 received terminated signal, shutting down...",
                "1 the member has been permanently removed from the cluster"
            })
    void anOrderlyStopIsNoCrash(String line) {
        log.add(line);
        tracker.poll(2, false);
        assertThat(reports).containsExactly("down", "up");
    }

    @Test
    void aFaultExcusesOneExitEvenIfItIsAlreadyHealed() {
        tracker.expectExit();
        tracker.poll(2, false);
        tracker.poll(NONE, false);
        assertThat(reports).containsExactly("down", "up", "crash []", "down");
    }

    @Test
    void aFaultThatTheNodeSurvivedExcusesNoLaterExit() {
        tracker.poll(1, true);
        tracker.poll(1, false);
        tracker.poll(NONE, false);
        assertThat(reports).containsExactly("crash []", "down");
    }

    @Test
    void aPanicIsACrashUnderAFaultAndAtAStartThatNoPollSaw() {
        log.add("panic: first");
        tracker.poll(NONE, true);
        log.addAll(List.of("2 starting", "panic: second", "goroutine 1"));
        tracker.finish();
        assertThat(reports).containsExactly("crash [panic: first]", "down", "crash [panic: second, goroutine 1]");
    }
}
