package turtlelab.node.planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.join.base.Thorough;

/**
 * Tests that each mutation is detected by its test, which passes without the mutation.
 */
class PlantedBugsTest {
    private static final Workshop WORKSHOP = new Workshop();
    private static final Set<String> FAIR = new HashSet<>();

    @TempDir private Path folder;

    @AfterAll
    static void close() throws IOException {
        WORKSHOP.close();
    }

    static List<PlantedBug> bugs() {
        return PlantedBugs.ALL;
    }

    @Test
    void thePageOfPlantedBugsNamesThemAll() throws IOException {
        var page = Files.readString(Workshop.module().resolveSibling("docs/seeded-bugs.md"));
        assertThat(bugs()).allSatisfy(bug -> assertThat(page).contains("| " + bug + " |"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void stillFitsItsFile(PlantedBug bug) throws IOException {
        var source = Files.readString(Workshop.sourceOf(bug));
        assertThat(bug.plantedIn(source)).isNotEqualTo(source);
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void isConvicted(PlantedBug bug) throws Exception {
        Thorough.only("it tests the tests");
        var judge = bug.judge();
        if (!judge.isPatient() && FAIR.add(judge.method())) {
            var nothing = Files.createDirectory(folder.resolve("nothing"));
            assertThat(Court.hear(judge, nothing)).as("without a bug").isEmpty();
        }
        var planted = Files.createDirectory(folder.resolve("planted"));
        WORKSHOP.make(bug, planted);
        assertThat(Court.hear(judge, planted))
                .as("what %s says of it", judge.method())
                .anyMatch(judge::convicts);
    }
}
