package turtlelab.features.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;

/**
 * Tests the verdicts of {@code labctl test} on generated set-ups, with two clients whose truth is known: one has no
 * recovery code, and the other has all. {@code -Dsetups.first=N -Dsetups.seeds=N} choose the seeds.
 */
@Tag(LongTags.SEARCH)
@NeedsProgram("python3")
@StartsCluster
class GeneratedOutagesIT {
    private static final Path CLIENT =
            Path.of("src/test/resources/turtlelab/features/outage/client.py").toAbsolutePath();

    private static final Pattern BLAMES_THE_SETUP = Pattern.compile(
            "cannot happen, since no key|would check nothing|none of these keys has changed|was not tested by");

    @TempDir
    Path folder;

    static IntStream seeds() {
        int first = Integer.getInteger("setups.first", 0);
        return IntStream.range(first, first + Integer.getInteger("setups.seeds", 18));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aClientWithoutRecoveryNeverPassesCleanlyAndASoundOneIsNeverBlamed(int seed) throws Exception {
        var setup = OutageSetup.generate(seed);
        var naiveRun = start("naive", setup);
        var soundRun = start("sound", setup);
        try {
            var naive = await("naive", naiveRun);
            var sound = await("sound", soundRun);

            assertThat(naive.passesCleanly()).as("%s: %s", setup, naive).isFalse();
            assertThat(sound.complaints()).as("%s", setup).allMatch(BLAMES_THE_SETUP.asPredicate());
            if (setup.testsSomething()) {
                assertThat(sound.passesCleanly()).as("%s: %s", setup, sound).isTrue();
            }
        } finally {
            List.of(naiveRun, soundRun).forEach(it -> it.descendants().forEach(ProcessHandle::destroy));
        }
    }

    /** A scenario's status, with its warnings and the reason of its failure. */
    private record Outcome(String status, List<String> complaints) {
        boolean passesCleanly() {
            return status.equals("passed") && complaints.isEmpty();
        }
    }

    private Process start(String kind, OutageSetup setup) throws IOException {
        var own = Files.createDirectory(folder.resolve(kind));
        var feature = setup.toFeature(kind, "python3 '%s' %s".formatted(CLIENT, kind));
        System.out.println(feature);
        Files.writeString(own.resolve("outage.feature"), feature);
        var engine = System.getProperty("lab.engine", "turtled");
        return new CommandLineLab(own)
                .startScript(
                        "labctl test --no-html --json --engine %s outage.feature >results".formatted(engine), "output");
    }

    private Outcome await(String kind, Process run) throws IOException, InterruptedException {
        assertThat(run.waitFor(TestTimeouts.seconds(600), TimeUnit.SECONDS)).isTrue();
        System.out.println(Files.readString(folder.resolve(kind).resolve("output")));
        var scenario = Json.read(Files.readString(folder.resolve(kind).resolve("results")))
                .at("/scenarios/0");
        assertThat(scenario.path("status").asText()).isIn("passed", "failed");
        var complaints = new ArrayList<>(List.of(scenario.path("message").asText()));
        scenario.path("warnings").forEach(it -> complaints.add(it.asText()));
        complaints.removeIf(String::isEmpty);
        return new Outcome(scenario.path("status").asText(), complaints);
    }
}
