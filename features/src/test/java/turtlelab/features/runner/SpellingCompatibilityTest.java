package turtlelab.features.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.features.fixture.GoldenFiles;

/** The derived spellings of the steps since 0.2.0, such as "node" for "turtle". Never edit the golden files. */
class SpellingCompatibilityTest {

    @ParameterizedTest
    @ValueSource(strings = {"d72d6ad8", "dc4735ab", "9f0e8fd0"})
    void everySpellingIsStillDefined(String commit) throws IOException {
        var defined = new ArrayList<String>();
        for (var method : StepCatalog.methods().toList()) {
            for (var step : StepCatalog.patterns(method)) {
                var pattern = StepCatalog.withoutKeyword(step);
                defined.add(pattern);
                StepSpellings.of(pattern).forEach(it -> defined.add(it.pattern()));
            }
        }

        assertThat(Files.readAllLines(GoldenFiles.path(commit, "step-spellings.txt")))
                .isNotEmpty()
                .isSubsetOf(defined);
    }
}
