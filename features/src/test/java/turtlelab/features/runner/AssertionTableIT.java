package turtlelab.features.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.cucumber.java.en.Then;
import io.cucumber.plugin.ConcurrentEventListener;
import io.cucumber.plugin.event.PickleStepTestStep;
import io.cucumber.plugin.event.TestCaseStarted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.labctl.scenario.TestPlan;

/** The tables in which each assertion step is true once, and false once. */
@StartsCluster
class AssertionTableIT {
    private static List<Path> tables() {
        var folder = Path.of("src/test/resources/turtlelab/features/runner").toAbsolutePath();
        return List.of(
                folder.resolve("assertions.feature"),
                folder.resolve("invariants.feature"),
                folder.resolve("output.feature"));
    }

    /** A scenario has one history, so the step is true in {@code application.feature} instead. */
    private static final String ONCE_PER_SCENARIO = "the history is linearizable";

    @Test
    void noAssertionLacksItsPair() throws IOException {
        var paired = new HashSet<String>(Set.of(ONCE_PER_SCENARIO));
        ConcurrentEventListener listener = events -> events.registerHandlerFor(TestCaseStarted.class, event -> {
            var patterns = event.getTestCase().getTestSteps().stream()
                    .filter(PickleStepTestStep.class::isInstance)
                    .map(it -> ((PickleStepTestStep) it).getPattern())
                    .toList();
            if (Collections.frequency(patterns, patterns.getLast()) > 1) {
                paired.add(patterns.getLast());
            }
        });
        var features = tables().stream().map(it -> it.toUri().toString()).toList();
        try (var cucumber = new CucumberLauncher(new TestPlan.Selection(features, "", "", List.of(), List.of()))) {
            cucumber.dryRun(listener);
        }

        assertThat(StepCatalog.methods()
                        .flatMap(it ->
                                Stream.of(it.getAnnotationsByType(Then.class)).limit(1))
                        .map(Then::value))
                .isSubsetOf(paired);
    }

    @ParameterizedTest
    @MethodSource("tables")
    @Tag(LongTags.EXTENDED)
    @Timeout(1500)
    void eachScenarioFailsAtItsLastStep(Path table, @TempDir Path folder) throws Exception {
        var lines = Files.readAllLines(table);
        var lastSteps = IntStream.rangeClosed(1, lines.size())
                .filter(it -> lines.get(it - 1).startsWith("    * ")
                        && (it == lines.size() || lines.get(it).isEmpty()))
                .mapToObj(it -> table + ":" + it)
                .toList();
        var lab = new CommandLineLab(folder);

        var run = lab.startScript("labctl test --no-html --json %s >results".formatted(table), "output");
        try {
            assertThat(run.waitFor()).as(lab::output).isEqualTo(7);
        } finally {
            run.descendants().forEach(ProcessHandle::destroy);
        }

        assertThat(Json.read(Files.readString(folder.resolve("results"))).findValuesAsText("step"))
                .as(lab::output)
                .isEqualTo(lastSteps);
    }
}
