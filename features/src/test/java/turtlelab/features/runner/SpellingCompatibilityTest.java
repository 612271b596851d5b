package turtlelab.features.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import turtlelab.features.fixture.GoldenFiles;

/** The derived spellings of the steps of version 0.2.0, such as "node" for "turtle". Never edit the golden file. */
class SpellingCompatibilityTest {

    @Test
    void everySpellingIsStillDefined() throws IOException {
        var defined = new ArrayList<String>();
        for (var method : StepCatalog.methods().toList()) {
            for (var step : StepCatalog.patterns(method)) {
                var pattern = StepCatalog.withoutKeyword(step);
                defined.add(pattern);
                StepSpellings.of(pattern).forEach(it -> defined.add(it.pattern()));
            }
        }

        assertThat(Files.readAllLines(GoldenFiles.path("d72d6ad8", "step-spellings.txt")))
                .isNotEmpty()
                .isSubsetOf(defined);
    }
}
