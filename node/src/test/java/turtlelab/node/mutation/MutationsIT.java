package turtlelab.node.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.fixture.LongTags;

/** Tests that each mutation is detected by its test, which passes without the mutation. Some start nodes. */
@Tag(LongTags.MUTATION)
class MutationsIT {
    private static final MutationCompiler COMPILER = new MutationCompiler();
    private static final Set<String> BASELINE_CHECKED = new HashSet<>();

    @TempDir
    private Path folder;

    @AfterAll
    static void close() throws IOException {
        COMPILER.close();
    }

    static List<SourceMutation> bugs() {
        return Mutations.ALL;
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void isDetected(SourceMutation bug) throws Exception {
        var detector = bug.detector();
        if (!detector.isLongRunning() && BASELINE_CHECKED.add(detector.method())) {
            var nothing = Files.createDirectory(folder.resolve("nothing"));
            assertThat(MutationRunner.run(detector, nothing))
                    .as("without a bug")
                    .isEmpty();
        }
        var mutated = Files.createDirectory(folder.resolve("mutated"));
        COMPILER.compile(bug, mutated);
        assertThat(MutationRunner.run(detector, mutated))
                .as("what %s says of it", detector.method())
                .anyMatch(detector::detects);
    }
}
