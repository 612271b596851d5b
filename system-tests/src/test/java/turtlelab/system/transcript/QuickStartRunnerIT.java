package turtlelab.system.transcript;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickStartRunnerIT {
    private static final String HEADING = "Experiment with etcdctl";

    @TempDir
    Path folder;

    @Test
    void onlyTheQuickStartRuns() throws IOException {
        run(section("Before", "$ false") + section(HEADING, "$ touch ran") + section("After", "$ false"));

        assertThat(folder.resolve("ran")).exists();
    }

    @Test
    void otherOutputThanTheReadmeShowsFails() {
        assertThatThrownBy(() -> run(section(HEADING, "$ echo red\ngreen")))
                .hasMessageContaining("-- expected\ngreen\n-- said\nred");
    }

    @Test
    void aCommandWithoutShownOutputMustSucceed() {
        assertThatThrownBy(() -> run(section(HEADING, "$ false"))).hasMessageContaining("[exit code 0]");
    }

    @Test
    void aReadmeWithoutAQuickStartFails() {
        assertThatThrownBy(() -> run(section("Renamed", "$ true"))).hasMessage("the README has no quick start");
    }

    private void run(String readme) throws IOException {
        QuickStartRunner.run(readme, folder);
    }

    private static String section(String heading, String block) {
        return "## " + heading + "\n```console\n" + block + "\n```\n";
    }
}
