package turtlelab.system.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.tools.ToolVersion;

class NamedReleasesTest {
    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/guide/check.md"})
    void aPageAboutBugsInstallsTheReleaseThatHasThem(String page) throws IOException {
        var text = Files.readString(Path.of("..", page));

        assertThat(NamedReleases.in(text).releases()).map(ToolVersion::version).contains("3.4.23");
    }
}
