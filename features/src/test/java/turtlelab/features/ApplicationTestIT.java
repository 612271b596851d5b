package turtlelab.features;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;

/** {@code labctl test} on applications: warnings, shutdown, repetitions, and the replay of faults. */
@StartsCluster
class ApplicationTestIT {
    private static final Path EXAMPLES = Path.of("examples").toAbsolutePath();
    private static final String STRICT = " --strict --fail-on-warning --no-html";

    @TempDir
    Path folder;

    /** Runs it to its end, which the test's own limit bounds, and returns its results. */
    private JsonNode test(String arguments, int exitCode) throws Exception {
        BuiltPrograms.program("features/bin/turtlelab-test");
        var lab = new CommandLineLab(folder);
        var run = lab.startScript(
                "labctl test --json --timeout-factor %d %s >results"
                        .formatted(TestTimeouts.ofSeconds(1).toSeconds(), arguments),
                "output");
        try {
            assertThat(run.waitFor()).as(lab::output).isEqualTo(exitCode);
        } finally {
            run.descendants().forEach(ProcessHandle::destroy);
        }
        return Json.read(Files.readString(folder.resolve("results")));
    }

    private String feature(String steps) throws IOException {
        Files.writeString(
                folder.resolve("my.feature"),
                "Feature: Mine\nScenario: Own\nGiven a healthy lab of 1 turtle\n" + steps);
        return "my.feature";
    }

    private static String failure(JsonNode results) {
        return results.findPath("message").asText();
    }

    private static Path script(JsonNode results) {
        return Path.of(results.findPath("evidence").asText(), "faults.yaml");
    }

    @Test
    void stepsThatProveNothingAreReportedAndStillPassAStrictRun() throws Exception {
        var file = Path.of("src/test/resources/turtlelab/features/runner/warnings.feature")
                .toAbsolutePath();
        var warnings = new ArrayList<String>();
        test(file + " --strict --no-html", 0)
                .findValues("warnings")
                .forEach(list -> list.forEach(it -> warnings.add(it.asText())));

        var lines = Files.readAllLines(file);
        for (int i = 0; i < lines.size(); i++) {
            var parts = lines.get(i).split("# warns: ", -1);
            var location = file + ":" + (i + 2) + ": ";
            if (parts.length == 2) {
                assertThat(warnings.removeIf(it -> it.startsWith(location) && it.contains(parts[1])))
                        .as("%s in %s", parts[1], warnings)
                        .isTrue();
            }
        }
        assertThat(warnings).isEmpty();
        assertThat(folder.resolve("output")).content().contains("Matched: not leading");
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void repetitionsStopAtTheFirstFailureAndEachEndsItsProcessesGracefully() throws Exception {
        var results = test(feature("""
                When I run 'test -z "$(ls -A "$SCENARIO_DIR")" && touch "$SCENARIO_DIR/x"'
                And I start "trap 'sleep 0.3; echo $SCENARIO_DIR >>ended; exit' TERM; echo up; sleep 600 & wait" as app
                Then the process app prints "up" within 20 seconds
                When I run "test ! -e ended"
                """) + STRICT + " --seed 41 --repeat 5", 7);

        assertThat(results.path("seed").asLong()).isEqualTo(42);
        assertThat(results.findPath("step").asText()).isEqualTo("my.feature:7");
        assertThat(Files.readAllLines(folder.resolve("ended"))).hasSize(2).noneMatch(it -> Files.exists(Path.of(it)));
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void aFailureLeavesEveryFaultAsAScriptThatRunsAgain() throws Exception {
        var steps = """
                And I start "echo '<b>on'; sleep 600" as One
                And I start "sleep 600" as two
                Then the process One prints "on" within 20 seconds
                And no two of the processes One and two were ever between "on" and "off"
                %s
                When the process two is killed
                And I start "echo on; sleep 600" as two
                Then the process two prints "on" within 20 seconds
                """;
        var results = test(feature(steps.formatted("""
                When I run "labctl fault add delay one 5ms && labctl fault heal --all && labctl kill turtle1"
                And I run "labctl start"
                And turtle1 is restarted
                And the connections of the process two are reset
                And this fault script is run:
                  ```
                  at 0s: pause one, for 300ms
                  at 1s: stop two
                  ```""")), 7);
        var faults =
                new String[] {"delay one 5ms", "kill turtle1", "stop turtle1", "reset two", "pause one", "stop two"};

        assertThat(failure(results)).startsWith("my.feature:7: One and two were both");
        assertThat(script(results)).content().containsSubsequence(faults);
        var index = Files.readString(folder.resolve("labctl-report/index.html"));
        assertThat(index).contains("Failed: Own", "And no two of the processes");
        var page = Pattern.compile("(\\w+\\.html)\">The timeline")
                .matcher(index)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        assertThat(folder.resolve("labctl-report/" + page))
                .content()
                .contains("<svg", "leader in term", "&lt;b&gt;on")
                .doesNotContain("<b>on");

        var replay = test(
                feature(steps.formatted("When the fault script '%s' is run".formatted(script(results)))) + " --no-html",
                7);
        assertThat(script(replay)).content().containsSubsequence(faults);
    }

    @Test
    void ourOwnFeaturesHaveNoActionWrittenAsAClaim() throws Exception {
        var shipped = Path.of("src/main/resources/features").toAbsolutePath();
        var application = Path.of("src/test/resources/features/application").toAbsolutePath();
        var results = test("--dry-run %s %s %s %s".formatted(STRICT, EXAMPLES, shipped, application), 0);
        assertThat(results.path("selected").asInt()).isPositive();
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void aFaultOnANamedNodeNotesTheLeader() throws Exception {
        var results =
                test(feature("When turtle1 is killed\nThen the others agree on a new leader within 0 ms") + STRICT, 7);

        assertThat(failure(results)).endsWith("another leader than turtle1: expected yes, but it was no");
    }

    @Test
    void randomFaultsWithoutAnAssertionAreReported() throws Exception {
        var results =
                test("--dry-run " + feature("When random faults are injected for 9 seconds\nAnd the lab is healed"), 0);

        assertThat(Json.texts(results.path("warnings")))
                .containsExactly("my.feature:4: no step checks anything after these faults: add one with Then");
    }

    @Test
    void theReportOfAMissingKeyNamesItsExpiredLeaseAndHasOnlyTheAssetsThatItUses() throws Exception {
        var results = test(feature("""
                        And I start "etcdctl lock --ttl %d jobs; sleep 600" as app
                        And there is 1 key under "jobs/" within 60 seconds
                        When the leases of the process app expire
                        And this fault script is run:
                          ```
                          at 0s: invalidate-token app, if-possible
                          at 0s: heal
                          ```
                        Then there is 1 key under "jobs/"
                        """.formatted(TestTimeouts.seconds(9))), 7);

        var report = folder.resolve("labctl-report");
        for (var file : List.of("../output", "junit.xml", "index.html")) {
            assertThat(report.resolve(file))
                    .content()
                    .contains("of app expired during `expire-leases app`, and deleted jobs/");
        }
        assertThat(script(results)).content().endsWith(": expire-leases app\n");
        var assets = Pattern.compile("(?:src|href)=\"([^\":]+\\.(?:css|js|png))\"")
                .matcher(Files.readString(report.resolve("index.html")));
        assertThat(assets.results().map(it -> report.resolve(it.group(1))))
                .isNotEmpty()
                .allMatch(Files::exists);
        try (var files = Files.walk(report)) {
            assertThat(files.count()).isLessThan(300);
        }
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void underTlsAWatchStillBreaksAndTheReportSaysWhatIsHidden() throws Exception {
        var results = test(feature("""
                        And admin puts "config/colour" = "red"
                        And the keys under "config/" change during every outage
                        And I start "etcdctl watch --prefix --rev 1 config/" as app
                        And the process app prints "red" within 60 seconds
                        When the watches of the process app break
                        Then the process app prints every value under "config/" within 60 seconds
                        When a write of the process app loses its response
                        """) + " --tls --no-html", 7);

        assertThat(failure(results)).contains("`lose-response app` cannot happen", "TLS hides");
        assertThat(results.findPath("excerpt").asText())
                .contains("the connection was reset", "config/outage-3 = ", "TLS hides");
    }
}
