package turtlelab.labctl.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.fault.event.ProcessEvent;

class CrashDetectorTest {
    private final List<String> log = new ArrayList<>(List.of("panic: long ago", "0 stopped gracefully"));
    private final CrashDetector detector = new CrashDetector(() -> List.copyOf(log));

    @ParameterizedTest
    @CsvSource({
        "NONE, 1 serving, true",
        "HEALING, 1 serving, true",
        "FAULT, 1 serving, false",
        "UNOBSERVABLE, 1 serving, false",
        "FAULT, panic: first, true",
        "HEALING, 1 stopped gracefully, false",
        "NONE, 1 received terminated signal, false",
        "NONE, 1 the member has been permanently removed from the cluster, false"
    })
    void onlyTheNewLinesDecide(ProcessEvent.Explanation explanation, String line, boolean isCrash) {
        log.add(line);
        assertThat(detector.findCrash(explanation)).isEqualTo(isCrash ? Optional.of(List.of(line)) : Optional.empty());
    }

    @Test
    void aPanicAtAStartThatNoPollSawIsFoundOnce() {
        log.addAll(List.of("2 starting", "panic: second", "goroutine 1"));
        assertThat(detector.findPanic()).contains(List.of("panic: second", "goroutine 1"));
        assertThat(detector.findPanic()).isEmpty();
    }
}
