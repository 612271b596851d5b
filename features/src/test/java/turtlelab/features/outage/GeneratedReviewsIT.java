package turtlelab.features.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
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
 * Tests {@code labctl test --program} on generated jobs of two clients whose truth is known: one has no recovery code,
 * and the other has all. {@code -Dreviews.first=N -Dreviews.seeds=N} choose the seeds.
 */
@Tag(LongTags.SEARCH)
@NeedsProgram("python3")
@StartsCluster
class GeneratedReviewsIT {
    private static final Path CLIENT =
            Path.of("src/test/resources/turtlelab/features/outage/client.py").toAbsolutePath();

    @TempDir
    Path folder;

    static IntStream seeds() {
        int first = Integer.getInteger("reviews.first", 0);
        return IntStream.range(first, first + Integer.getInteger("reviews.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aClientWithoutRecoveryKeepsNothingAndASoundOneBreaksNothing(int seed) throws Exception {
        var random = new SplittableRandom(seed);
        var jobs = new ArrayList<>(List.of("config/", "/app/flags/", "lease", "write"));
        jobs.remove(random.nextInt(jobs.size()));
        jobs.remove(random.nextInt(jobs.size()));
        var preparation = random.nextBoolean() ? "etcdctl put config/a 1; " : "";
        var arguments = random.nextInt(3) + " " + String.join(" ", jobs) + (random.nextBoolean() ? "\" --auth" : "\"");

        var naive = start("naive", preparation, arguments + " --within 5s");
        var sound = start("sound", preparation, arguments);
        try {
            assertThat(await("naive", naive)).contains("broken").doesNotContain("kept");
            assertThat(await("sound", sound)).containsOnly("kept");
        } finally {
            List.of(naive, sound).forEach(it -> it.descendants().forEach(ProcessHandle::destroy));
        }
    }

    private Process start(String kind, String preparation, String arguments) throws IOException {
        var script = "labctl test --no-html --json --settle 3s --engine %s --program \"%spython3 '%s' %s %s >results"
                .formatted(System.getProperty("lab.engine", "turtled"), preparation, CLIENT, kind, arguments);
        System.out.println(script);
        return new CommandLineLab(Files.createDirectory(folder.resolve(kind))).startScript(script, "output");
    }

    /** Returns the verdicts of the scenarios. */
    private List<String> await(String kind, Process run) throws IOException, InterruptedException {
        assertThat(run.waitFor(TestTimeouts.seconds(840), TimeUnit.SECONDS)).isTrue();
        System.out.println(Files.readString(folder.resolve(kind).resolve("output")));
        return Json.read(Files.readString(folder.resolve(kind).resolve("results")))
                .path("obligations")
                .valueStream()
                .filter(it -> !it.path("scenario").asText().isEmpty())
                .map(it -> it.path("verdict").asText())
                .toList();
    }
}
