package turtlelab.labctl.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ColdScheduleTest {
    private static List<String> ends(String word) {
        return ColdSchedule.select(name -> name.contains(word)).stream()
                .map(it -> it.phases().stream()
                        .map(ColdSchedule.Phase::to)
                        .toList()
                        .toString())
                .toList();
    }

    @Test
    void aLaterPhaseIsMeasuredOnlyAfterThoseBeforeIt() {
        assertThat(ends("range")).containsExactly("[10, 15]");
    }

    @Test
    void aScheduleThatIsAPrefixOfAnotherIsSkipped() {
        assertThat(ends("put")).containsExactly("[10, 30, 60]");
        assertThat(ends("0-10")).containsExactly("[10]");
        assertThat(ends("")).containsExactly("[10, 30, 60]", "[10, 15, 20]");
        assertThat(ends("nothing")).isEmpty();
    }
}
