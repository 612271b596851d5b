package turtlelab.features;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.cucumber.java.en.And;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;
import turtlelab.common.base.Json;
import turtlelab.features.fixture.CommandLineLab;

/**
 * Exit codes, JSON, stored files and Gherkin steps as recorded from versions 0.1.0 and 0.1.1. Never
 * edit the golden files.
 */
class CompatibilityIT {
    private static final Path GOLDEN = Path.of("src/test/resources/compatibility/13f3e079");

    /** Keys whose values programs match. Of the others only the JSON type is compared. */
    private static final Set<String> ENUMERATIONS = Set.of("verdict", "kind", "pace", "words");

    /** Keys whose values may be reworded. */
    private static final Set<String> PROSE = Set.of("reason", "grounds", "goal", "lines");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"13f3e079", "77229422"})
    void storedCertificatesFaultsHistoriesLessonsAndProgressOpen(String commit) throws Exception {
        var golden = GOLDEN.resolveSibling(commit);
        try (var zip = new ZipInputStream(Files.newInputStream(golden.resolve("stored.zip")))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                var target = folder.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(zip, target);
                }
            }
        }
        replay(golden.resolve("stored.jsonl"), key -> !PROSE.contains(key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"13f3e079", "77229422"})
    void commandsOnARunningLabKeepTheirExitCodesAndJson(String commit) throws Exception {
        replay(GOLDEN.resolveSibling(commit).resolve("live.jsonl"), ENUMERATIONS::contains);
    }

    @ParameterizedTest
    @ValueSource(strings = {"13f3e079", "77229422"})
    void everyGherkinStepIsStillDefined(String commit) throws IOException {
        var steps = new ArrayList<String>();
        for (var type : ReflectionSupport.findAllClassesInPackage("turtlelab.features", _ -> true, _ -> true)) {
            for (var method : type.getDeclaredMethods()) {
                Stream.of(method.getAnnotationsByType(Given.class))
                        .map(Given::value)
                        .forEach(steps::add);
                Stream.of(method.getAnnotationsByType(When.class))
                        .map(When::value)
                        .forEach(steps::add);
                Stream.of(method.getAnnotationsByType(Then.class))
                        .map(Then::value)
                        .forEach(steps::add);
                Stream.of(method.getAnnotationsByType(And.class))
                        .map(And::value)
                        .forEach(steps::add);
            }
        }
        assertThat(steps)
                .containsAll(Files.readAllLines(GOLDEN.resolveSibling(commit).resolve("steps.txt")).stream()
                        // A duration matches all that these matched.
                        .map(it -> it.replaceFirst("^(for )?\\{int} second(s|\\(s\\)) ", "$1{duration} "))
                        .toList());
    }

    private void replay(Path transcript, Predicate<String> exact) throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            for (var line : Files.readAllLines(transcript)) {
                var golden = Json.read(line);
                var command = golden.path("command").asText();
                var result = lab.run(command);

                assertThat(result.exitCode())
                        .as("%s%n%s", command, result.output())
                        .isEqualTo(golden.path("exitCode").asInt());
                if (golden.has("json")) {
                    var json = Json.read(result.output().replaceFirst("(?ms).*?(?=^[\\[{])", ""));
                    assertThat(leaves("", json, exact).toList())
                            .as(command)
                            .containsAll(leaves("", golden.get("json"), exact).toList());
                }
            }
        }
    }

    /** Each leaf as its path without array indexes, and its value or its type. */
    private static Stream<String> leaves(String path, JsonNode json, Predicate<String> exact) {
        if (json.isArray()) {
            return json.valueStream().flatMap(it -> leaves(path, it, exact));
        }
        if (json.isObject()) {
            return json.propertyStream().flatMap(it -> leaves(path + "/" + it.getKey(), it.getValue(), exact));
        }
        var key = path.substring(path.lastIndexOf('/') + 1);
        boolean expires = json.asText().equals("good"); // a certificate's state
        return expires ? Stream.empty() : Stream.of(path + " = " + (exact.test(key) ? json : json.getNodeType()));
    }
}
