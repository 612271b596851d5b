package turtlelab.features.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;
import turtlelab.features.steps.StepDoc;

/** Generates the manual's step reference; {@code -Ddocs.update} writes it. */
class StepReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/steps.md");
    private static final String INTRODUCTION = """
            # Step reference

            Generated from `labctl test --steps`. [Acceptance tests](../guide/acceptance-tests.md)
            explains the parameters. Steps use the v3 API unless they say v2.
            """;

    @Test
    void theReferenceMatchesTheSteps() throws IOException {
        var page = new StringBuilder(INTRODUCTION);
        var topic = "";
        for (var step : StepCatalog.steps()) {
            if (!step.topic().equals(topic)) {
                topic = step.topic();
                page.append("\n## %s\n\n| step | meaning |\n| --- | --- |\n".formatted(topic));
            }
            page.append("| `%s` | %s |\n".formatted(String.join("`<br>`", step.patterns()), step.description()));
        }
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(PAGE, page);
        }
        assertThat(PAGE).as("run this test with -Ddocs.update").hasContent(page.toString());
    }

    @Test
    void everyStepOfTheLibraryIsListed() {
        var defined =
                ReflectionSupport.findAllClassesInPackage(StepDoc.class.getPackageName(), _ -> true, _ -> true).stream()
                        .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                        .flatMap(it -> Stream.of(Given.class, When.class, Then.class)
                                .flatMap(type -> Stream.of(it.getAnnotationsByType(type))));

        assertThat(StepCatalog.steps().stream().flatMap(it -> it.patterns().stream()))
                .hasSize((int) defined.count());
    }
}
