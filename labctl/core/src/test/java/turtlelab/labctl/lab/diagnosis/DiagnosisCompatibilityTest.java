package turtlelab.labctl.lab.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The names that {@code status --json} and {@code doctor --json} used in version 0.4.0. Never edit the golden file. */
class DiagnosisCompatibilityTest {
    @Test
    void causesActionsAndLossesKeepTheirNames() throws IOException {
        var names = new ArrayList<String>();
        Stream.of(Cause.values()).forEach(it -> names.add("cause " + it.id()));
        Stream.of(RepairStep.Action.values()).forEach(it -> names.add("action " + it.id()));
        Stream.of(RepairStep.Loss.values()).forEach(it -> names.add("loss " + it.id()));

        assertThat(Files.readAllLines(Path.of("src/test/resources/compatibility/9f0e8fd0-diagnosis.txt")))
                .isNotEmpty()
                .isSubsetOf(names);
    }
}
