package turtlelab.labctl.fault.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import turtlelab.common.quorum.Voters;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.schedule.ApplicationScript.OptionalFault;

class ApplicationScriptTest {
    private static FaultScript generate(long seed, int seconds, Set<OptionalFault> optional) {
        return ApplicationScript.generate(
                new RandomScript(seed, Duration.ofSeconds(seconds), Voters.of(3, 0), _ -> true),
                List.of("one", "two"),
                optional);
    }

    private static List<FaultSpec> faults(FaultScript script) {
        return script.steps().stream().flatMap(it -> it.spec().stream()).toList();
    }

    @Test
    void everySeedCutsOffEachProcessForAThirdOfTheTime() {
        for (int seed = 0; seed < 40; seed++) {
            var script = generate(seed, 30, Set.of());
            var outages = faults(script).stream()
                    .filter(it -> it.kind() == FaultKind.ISOLATE
                            && it.duration().orElseThrow().toSeconds() >= 10);

            assertThat(outages.map(it -> it.groups().getFirst().getFirst())).containsExactlyInAnyOrder("one", "two");
            assertThat(script).isEqualTo(generate(seed, 30, Set.of()));
        }
    }

    @Test
    void aScriptOfAnyLengthHasFaultsAndEndsOnTime() {
        for (int seconds = 1; seconds < 40; seconds++) {
            var script = generate(seconds, seconds, Set.of());
            assertThat(faults(script)).isNotEmpty();
            assertThat(script.length()).hasSeconds(seconds);
        }
    }

    @Test
    void pausesAndFastClocksComeOnlyOnRequest() {
        assertThat(faults(generate(1, 3600, Set.of())))
                .map(FaultSpec::describe)
                .doesNotContain("pause one", ApplicationScript.FAST_CLOCK);
        assertThat(faults(generate(1, 3600, EnumSet.allOf(OptionalFault.class))))
                .map(FaultSpec::describe)
                .contains("pause one", ApplicationScript.FAST_CLOCK);
    }
}
