package turtlelab.labctl.fault.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;

class ReconcileTimerTest {
    private static final long NOW = 10_000;

    @Test
    void aFaultThatDoesNotChangeNeedsNoExtraPass() {
        assertThat(pauseFor(0, Fault.FOREVER)).isEqualTo(ReconcileTimer.IDLE_PAUSE);
    }

    @Test
    void theNextPassIsAtAFaultsExpiryOrItsNextPeriod() {
        assertThat(pauseFor(0, NOW + 30)).hasMillis(30);
        assertThat(pauseFor(300, Fault.FOREVER)).hasMillis(200);
    }

    @Test
    void changesDuringAPassEndTheNextWaitOnce() throws InterruptedException {
        var timer = new ReconcileTimer();
        timer.wake();
        timer.wake();
        assertThat(timer.await(Duration.ZERO)).isTrue();
        assertThat(timer.await(Duration.ZERO)).isFalse();
    }

    private static Duration pauseFor(long period, long until) {
        var fault =
                new Fault(1, FaultKind.RESET, "", List.of(), List.of(), new Fault.Intensity(0, 0, period), 0, until);
        return ReconcileTimer.pauseFor(new EffectiveFaults(List.of(fault), NOW));
    }
}
