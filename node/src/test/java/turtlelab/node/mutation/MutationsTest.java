package turtlelab.node.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the list of mutations fits the sources. */
class MutationsTest {
    static List<SourceMutation> bugs() {
        return Mutations.ALL;
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void stillFitsItsFile(SourceMutation bug) throws IOException {
        var source = Files.readString(MutationCompiler.sourceOf(bug));
        assertThat(bug.applyTo(source)).isNotEqualTo(source);
    }
}
