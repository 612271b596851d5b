package turtlelab.labctl.fault.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FaultTest {
    private static Fault forThreeSeconds(FaultKind kind) {
        var intensity = new Fault.Intensity(0, 0, 0);
        return new Fault(1, kind, "", List.of("turtle1"), List.of(), intensity, 1000, 4000);
    }

    @Test
    void aFatalFaultExplainsAnExitUntilHealingBeginsEvenIfItHasExpired() {
        var fault = forThreeSeconds(FaultKind.POWER_LOSS);

        assertThat(fault.isExpiredAt(5000)).isTrue();
        assertThat(fault.mayTerminate("turtle1")).isTrue();
        assertThat(fault.expired().mayTerminate("turtle1")).isFalse();
        assertThat(fault.withHealError("no quorum").mayTerminate("turtle1")).isFalse();
    }

    @Test
    void itExplainsNoExitOfOtherNodesAndAPauseExplainsNone() {
        assertThat(forThreeSeconds(FaultKind.KILL).mayTerminate("turtle2")).isFalse();
        assertThat(forThreeSeconds(FaultKind.PAUSE).mayTerminate("turtle1")).isFalse();
    }
}
