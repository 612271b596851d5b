package turtlelab.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuestProbeTest {
    private static final Instant BEFORE = Instant.ofEpochSecond(1000);

    /** The guest has read its clock at some time between the host's two readings. */
    @ParameterizedTest
    @CsvSource({"1000, 1001, false", "1000, 1030, false", "998, 1001, false", "997, 1001, true", "4600, 1001, false"})
    void aClockIsBehindOnlyIfASlowQueryCannotExplainIt(long guestSeconds, long afterSeconds, boolean isBehind) {
        var state = GuestProbe.parse("\n0\n" + guestSeconds + "000\n", BEFORE, Instant.ofEpochSecond(afterSeconds));

        assertThat(state.isClockBehind()).isEqualTo(isBehind);
        assertThat(state.clockLag()).hasSeconds(afterSeconds - guestSeconds);
    }

    @Test
    void aSlowQueryDoesNotClearAClockThatAFastOneFindsBehind() {
        var slow = GuestProbe.parse("\n0\n999000\n", BEFORE, BEFORE.plusSeconds(4));

        assertThat(slow.isClockBehind()).isFalse();
        assertThat(slow.mayClockBeBehind()).isTrue();
        assertThat(GuestProbe.parse("\n0\n1003000\n", BEFORE, BEFORE.plusSeconds(4))
                        .mayClockBeBehind())
                .isFalse();
    }

    @Test
    void theBuildAndAReplacedProgramAreRead() {
        var state = GuestProbe.parse("0.5.0+abc\n2\n1000000\n", BEFORE, BEFORE);

        assertThat(state.build()).isEqualTo("0.5.0+abc");
        assertThat(state.runsReplacedProgram()).isTrue();
    }

    @Test
    void otherOutputIsAnError() {
        assertThatThrownBy(() -> GuestProbe.parse("\n0\n1000%3N\n", BEFORE, BEFORE))
                .hasMessageContaining("did not tell its time");
    }
}
