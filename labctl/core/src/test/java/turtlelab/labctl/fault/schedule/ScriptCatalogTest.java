package turtlelab.labctl.fault.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.quorum.Voters;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.TargetResolver;

class ScriptCatalogTest {
    @TempDir
    Path folder;

    private FaultScript saved(String text, Charset charset) throws IOException {
        Files.writeString(folder.resolve("s.yaml"), text, charset);
        return new ScriptCatalog(folder).script("s.yaml");
    }

    private static RandomScript random(long seed) {
        return new RandomScript(seed, Duration.ofMinutes(5), Voters.of(3, 0), _ -> true);
    }

    @Test
    void aScriptIsReadAsPeopleSaveIt() throws Exception {
        var plain = saved("at 9s: heal\nat 1s: kill a, for 2s\nat 1s: pause b\n", UTF_8);
        assertThat(plain.steps())
                .extracting(FaultScript.Step::location)
                .containsExactly("s.yaml:2", "s.yaml:3", "s.yaml:1");
        var typed = List.of("- At 9 s: Heal # all", "\tat\u00A01s : “kill a, for 2s”", "at 1s:'pause b'  ");
        assertThat(saved(String.join("\r\n", typed), StandardCharsets.UTF_16)).isEqualTo(plain);
    }

    @Test
    void anErrorIsReportedWithItsLine() {
        assertThatThrownBy(() -> saved("# mine\nat 1s: kil a", UTF_8))
                .hasMessage("s.yaml:2: there is no fault 'kil': did you mean 'kill'?");
    }

    @Test
    void aMisspeltNameLeadsToTheRightOne() {
        assertThatThrownBy(() -> new ScriptCatalog(folder).script("splitbrain")).hasMessageContaining("'split-brain'");
    }

    @Test
    void everyBuiltInScriptHasADescription() {
        assertThat(new ScriptCatalog(folder).builtIn())
                .hasSizeGreaterThan(11)
                .allMatch(it -> it.about().endsWith("."));
    }

    @Test
    void aSeedAlwaysMakesTheSameScript() {
        assertThat(random(1).script()).isEqualTo(random(1).script());
        assertThat(random(1).text().lines().skip(1).toList())
                .isNotEqualTo(random(2).text().lines().skip(1).toList());
    }

    @Test
    void randomFaultsLeaveAMajorityUnlessTheyAreForced() {
        var nodes = List.of("a", "b", "c");
        for (int seed = 0; seed < 20; seed++) {
            var struck = new ArrayList<Fault>();
            for (var step : random(seed).script().steps()) {
                long now = step.at().toMillis();
                var spec = step.spec().orElseThrow();
                if (!spec.isForced()) {
                    struck.add(new TargetResolver(nodes).fault(spec, 1, now));
                }
                assertThat(new EffectiveFaults(struck, now).largestGroup(nodes))
                        .as(step.location())
                        .isGreaterThan(1);
            }
        }
    }

    @Test
    void randomFaultsEndWithAQuietPeriod() {
        for (int seed = 0; seed < 20; seed++) {
            for (var step : new RandomScript(seed, Duration.ofSeconds(60), Voters.of(3, 0), _ -> true)
                    .script()
                    .steps()) {
                assertThat(step.at().plus(step.spec().orElseThrow().duration().orElse(Duration.ZERO)))
                        .isLessThanOrEqualTo(Duration.ofSeconds(45));
            }
        }
    }

    @Test
    void randomFaultsIncludeOutagesLongPausesAndChangesOfRoles() {
        var text = IntStream.range(0, 20)
                .mapToObj(it -> random(it).text())
                .toList()
                .toString();
        assertThat(text)
                .contains("kill all", "power-loss all", "pause leader, for 10s", "remove-member", "move-leader");
    }

    @Test
    void anOpenEndedLastFaultLastsTenSeconds() throws IOException {
        assertThat(saved("at 1s: kill a", UTF_8).length()).hasSeconds(11);
        assertThat(saved("at 1s: kill a\nat 3s: heal", UTF_8).length()).hasSeconds(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void randomFaultsLeaveAQuorumInAClusterOfAnySize(int size) {
        var nodes = IntStream.rangeClosed(1, size).mapToObj(it -> "turtle" + it).toList();
        var script = new RandomScript(1, Duration.ofMinutes(30), Voters.of(size, 0), _ -> true).script();

        assertThat(script.steps().stream().flatMap(it -> it.spec().stream()).filter(it -> !it.isForced()))
                .isNotEmpty()
                .allSatisfy(spec -> {
                    var faults = new EffectiveFaults(List.of(new TargetResolver(nodes).fault(spec, 1, 0)), 0);
                    assertThat(faults.largestGroup(nodes)).isGreaterThanOrEqualTo(Voters.quorum(size));
                });
    }
}
