package turtlelab.labctl.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rehearsal that fails only makes starts slow, so nothing else would notice. */
class RehearsalTest {

    @Test
    void everyCommandSucceedsInTheFolderThatItWasGiven(@TempDir Path folder) throws Exception {
        Rehearsal.play(folder);

        assertThat(folder.resolve("lab.yaml")).exists();
        assertThat(folder.resolve(".lab/certs")).isNotEmptyDirectory();
    }
}
