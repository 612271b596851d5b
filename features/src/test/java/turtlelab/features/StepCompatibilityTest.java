package turtlelab.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.cucumber.java.en.And;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;
import turtlelab.features.fixture.GoldenFiles;

/** Tests that the steps of earlier releases still exist, also the internal ones. */
class StepCompatibilityTest {
    @ParameterizedTest
    @ValueSource(strings = {"13f3e079", "77229422", "d72d6ad8", "dc4735ab", "9f0e8fd0"})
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
                .containsAll(Files.readAllLines(GoldenFiles.path(commit, "steps.txt")).stream()
                        // A duration matches all that these matched.
                        .map(it -> it.replaceFirst("^(for )?\\{int} second(s|\\(s\\)) ", "$1{duration} "))
                        .toList());
    }
}
