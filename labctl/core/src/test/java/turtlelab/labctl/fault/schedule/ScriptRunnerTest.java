package turtlelab.labctl.fault.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.labctl.fault.model.FaultSpec;

class ScriptRunnerTest {
    /** A target whose injections take a second on its own clock. */
    private static final class SlowTarget implements ScriptTarget, Clock {
        private final List<Long> injectedAtSeconds = new ArrayList<>();
        private Duration now = Duration.ZERO;

        @Override
        public void inject(FaultSpec spec, boolean force) {
            injectedAtSeconds.add(now.toSeconds());
            pause(Duration.ofSeconds(1));
        }

        @Override
        public void healExpired() {}

        @Override
        public void healOwn() {}

        @Override
        public long nanos() {
            return now.toNanos();
        }

        @Override
        public void pause(Duration length) {
            now = now.plus(length);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 5", "clock: real, 4"})
    void aSlowInjectionDelaysLaterFaultsUnlessTheClockIsReal(String header, long second) throws InterruptedException {
        var target = new SlowTarget();
        var script = ScriptParser.parse("test", header + "\nat 1s: kill leader\nat 4s: stop app");

        new ScriptRunner(target, target, () -> {}).run(script, true, Deadline.in(ScriptRunner.UNLIMITED, target));

        assertThat(target.injectedAtSeconds).containsExactly(1L, second);
    }
}
