package turtlelab.features.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cucumber.java.en.And;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.StdStreams;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.render.Terminal;

/** What {@code labctl test} reports before it starts a lab. */
class FeaturePrecheckIT {
    private static final String START = "Feature: x\n  Scenario: y\n    Given a healthy lab\n";

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    Path folder;

    private int labctlTest(String feature, String... options) throws IOException {
        Files.writeString(folder.resolve("my test.feature"), feature);
        var out = new PrintStream(output, true, UTF_8);
        var session = Labctl.session(Map.of(), folder)
                .with(new StdStreams(InputStream.nullInputStream(), out, out), Terminal.none());
        var args = Stream.concat(Stream.of("test", "my test.feature"), Stream.of(options));
        return new Labctl(session).run(args.toArray(String[]::new));
    }

    private final Properties original = (Properties) System.getProperties().clone();

    /** The runner sets the timeout factor, which later tests of this JVM read. */
    @AfterEach
    void restoreSystemProperties() {
        System.setProperties(original);
    }

    @Test
    void everyUndefinedStepIsReportedWithItsLineAndTheNearestSteps() throws IOException {
        assertThat(labctlTest(START + "When Ada writes \"a\" = \"1\"\nAnd the follower is killed\n"))
                .isEqualTo(1);

        assertThat(output.toString(UTF_8))
                .containsSubsequence(
                        "my test.feature:4: undefined step: Ada writes",
                        "{client} puts {string} = {string}",
                        "my test.feature:5: undefined step",
                        "a follower is killed");
        assertThat(folder.resolve("labctl-report")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "* the fault \"isolat leader\" is injected; did you mean 'isolate'",
                "* the fault script \"gone.yaml\" is run; gone.yaml",
                "* this fault script is run:\\n```\\nat 1s: kil app\\n```; did you mean 'kill'",
                "* I run:; needs a doc string",
                "* writes fail\\n| a |; takes no doc string",
                "Scenario: z\\n* writes fail; has no lab",
                "* Ada deletes \"\uFFFD\"; is not UTF-8",
                "Scenario Outline: z\\n* <a>\\nExamples:\\n| a |; have no rows"
            })
    void aMistakeThatWouldFailTheRunFailsTheDryRun(String lines, String message) throws IOException {
        assertThat(labctlTest(START + lines.replace("\\n", "\n"), "--dry-run", "--strict"))
                .isEqualTo(1);
        assertThat(output.toString(UTF_8)).contains("my test.feature:", message);
    }

    @Test
    void aPlaceholderWithoutAColumnIsWarnedOf() throws IOException {
        var outline = """
            Scenario Outline: z
            * a healthy lab
            * Ada puts "<price>" = "<b><prize></b>"
            Examples:
            | price |
            | 3 |
            """;
        assertThat(labctlTest(START + outline, "--dry-run")).isZero();
        assertThat(output.toString(UTF_8)).contains("<prize> stays as it is").doesNotContain("<price>", "<b>");
    }

    @Test
    void naturalSpellingsAreDefined() throws IOException {
        var steps = """
                * every member is healthy within 1 minute
                * within 500 ms every node is healthy
                * "a" and "b" exist for 2 minutes
                * the cluster is healed
                """;
        assertThat(labctlTest(START + steps, "--dry-run")).as(output::toString).isZero();
    }

    @Test
    void aSyntaxErrorIsReportedWithItsLine() throws IOException {
        assertThat(labctlTest(START + "Wenn x\n")).isEqualTo(1);
        assertThat(output.toString(UTF_8)).contains("my test.feature:4: syntax error", "Wenn x");
    }

    @Test
    void aScenarioWhoseStepsLackKeywordsDoesNotPass() throws IOException {
        assertThat(labctlTest("Feature: x\nScenario: y\ngiven a healthy lab\n")).isEqualTo(1);
        assertThat(output.toString(UTF_8)).contains("my test.feature:2: the scenario has no step");
    }

    @Test
    void aRunThatSelectsNoScenarioFails() throws IOException {
        assertThat(labctlTest(START, "--tags", "@other")).isEqualTo(1);
        assertThat(output.toString(UTF_8)).contains("no scenario is selected");
    }

    @Test
    void aByteOrderMarkAndCrlfAreAccepted() throws IOException {
        assertThat(labctlTest("\uFEFF" + START.replace("\n", "\r\n"), "--dry-run"))
                .isZero();
        assertThat(output.toString(UTF_8)).contains("Scenarios: 1");
    }

    @Test
    void aFolderOfTheUserIsNotReplacedByTheReport() throws IOException {
        assertThat(labctlTest(START, "--report", ".")).isEqualTo(1);

        assertThat(output.toString(UTF_8)).contains("is not an earlier report");
        assertThat(folder.resolve("my test.feature")).exists();
    }

    @Test
    void noStepOfAnEarlierReleaseHasBecomeAmbiguous() throws IOException {
        var library = StepCatalog.methods()
                .flatMap(it -> Stream.concat(
                        StepCatalog.patterns(it).stream().map(StepCatalog::withoutKeyword),
                        Stream.of(it.getAnnotationsByType(And.class)).map(And::value)))
                .toList();
        var steps = Files.readAllLines(Path.of("src/test/resources/compatibility/13f3e079/steps.txt")).stream()
                .filter(it -> library.contains(it.replaceFirst("^for \\{int} seconds", "for {duration}")))
                .map(it -> it.replace("the fault {string}", "the fault \"halves\""))
                .map(it -> "* "
                        + it.replace("{string}", "\"s\"")
                                .replace("{int}", "3")
                                .replace("{limit}", "3 seconds")
                                .replace("{client}", "Ada")
                                .replace("{turtle}", "turtle1")
                                .replace("(s)", "s"))
                .toList();

        assertThat(steps).hasSizeGreaterThan(60);
        assertThat(labctlTest(START + String.join("\n", steps), "--dry-run"))
                .as(output::toString)
                .isZero();
    }

    @Test
    void anActionAfterThenIsAWarningThatOnlyItsOwnOptionRefuses() throws IOException {
        var feature = START + "Then the process app is stopped\nAnd I wait 1 ms\n"
                + "But the cluster is healed\nWhen turtle1 is killed\n";

        assertThat(labctlTest(feature, "--dry-run", "--strict")).isZero();
        assertThat(output.toString(UTF_8))
                .containsSubsequence(
                        "feature:4: ", "the process app exits with 0", "feature:6: ", "every node is healthy")
                .doesNotContain("feature:5", "feature:7");
        assertThat(labctlTest(feature, "--dry-run", "--fail-on-warning")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "When~the leader is killed, 4",
        "When the~leader is killed, 4",
        "Scenario~Outline: z, 4",
        "Scenario: z|Given~a healthy lab, 5"
    })
    void aNoBreakSpaceIsNamedAsTheCause(String lines, int line) throws IOException {
        var pasted = lines.replace('~', '\u00A0').replace('|', '\n');

        assertThat(labctlTest(START + pasted, "--dry-run")).isEqualTo(1);
        assertThat(output.toString(UTF_8)).contains("feature:%d: this line has a no-break space".formatted(line));
    }

    @Test
    void aStepThatANoBreakSpaceTurnsIntoADescriptionIsWarnedOf() throws IOException {
        assertThat(labctlTest(START + "Scenario: z\nGiven\u00A0I run \"true\"\n* a healthy lab", "--dry-run"))
                .isZero();
        assertThat(output.toString(UTF_8)).contains("feature:5: this line has a no-break space");
    }

    @Test
    void aNoBreakSpaceMayBeData() throws IOException {
        var steps = "* Ada puts \"a\" = \"1\u00A0m\"\n* I run:\n```\nGiven\u00A0x\n```\n";

        assertThat(labctlTest(START + steps, "--dry-run")).isZero();
        assertThat(output.toString(UTF_8)).doesNotContain("no-break");
    }
}
