package turtlelab.labctl.fault.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void eachProcessGetsEveryClientOutageAfterItsRestartsAndTheClusterIsStillReached(int count) {
        var processes = IntStream.range(0, count).mapToObj(it -> "app" + it).toList();
        for (int seed = 0; seed < 40; seed++) {
            var cluster = new RandomScript(seed, Duration.ofSeconds(30), Voters.of(3, 0), _ -> true);
            var faults = faults(ApplicationScript.generate(cluster, processes, Set.of(OptionalFault.CLIENT_OUTAGE)));
            assertThat(faults.stream()
                            .filter(it -> it.kind().isClientOutage())
                            .map(FaultSpec::describe)
                            .distinct())
                    .hasSize(7 * count);
            assertThat(faults.stream()
                            .dropWhile(it -> !it.kind().isClientOutage())
                            .map(FaultSpec::describe))
                    .noneMatch(it -> it.matches("(kill|restart) app."));
            assertThat(faults).filteredOn(it -> !it.describe().contains("app")).hasSizeGreaterThan(1);
        }
    }

    @Test
    void threeConsecutiveSeedsLeaveEachLastingOutageOnce() {
        assertThat(Stream.of(7, 8, 9).flatMap(it -> ApplicationScript.pickLastingOutage(it, List.of("app")).stream()))
                .map(FaultSpec::describe)
                .containsExactly("isolate-member app --if-possible", "silence app --if-possible");
    }
}
