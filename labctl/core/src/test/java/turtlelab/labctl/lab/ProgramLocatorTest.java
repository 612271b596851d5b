package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramLocatorTest {

    @TempDir
    private Path folder;

    @Test
    void theProjectIsWhereTheJarsAreNow() throws IOException {
        program("moved/node/bin/turtled");
        var jars = jar("moved/labctl/target/launch/labctl.jar") + File.pathSeparator + jar("a.jar");
        assertThat(ProgramLocator.home(jars)).contains(folder.resolve("moved"));
    }

    @Test
    void anInstalledLabctlHasNoProject() throws IOException {
        program("usr/lib/turtled/bin/turtled");
        Files.writeString(folder.resolve("lab.yaml"), "");
        assertThat(ProgramLocator.home(jar("usr/lib/labctl/lib/labctl.jar"))).isEmpty();
    }

    @Test
    void anInstalledTurtledIsReadyAsItIs() throws IOException {
        var installed = program("usr/lib/turtled/bin/turtled");
        var link = Files.createSymbolicLink(folder.resolve("turtled"), installed);
        assertThat(ProgramLocator.buildCommand(installed)).isEmpty();
        assertThat(ProgramLocator.buildCommand(link)).isEmpty();
    }

    @Test
    void aTurtledThatRunsFromItsSourcesIsBuiltFirst() throws IOException {
        var source = program("project/node/bin/turtled");
        var link = Files.createSymbolicLink(folder.resolve("turtled"), source);
        assertThat(ProgramLocator.buildCommand(link)).hasValueSatisfying(command -> {
            assertThat(command.args()).containsExactly(link.toString());
            assertThat(command.environment()).isEqualTo(Map.of("TURTLE_BUILD", "only"));
        });
    }

    private String jar(String name) {
        return folder.resolve(name).toString();
    }

    private Path program(String name) throws IOException {
        var program = folder.resolve(name);
        Files.createDirectories(program.getParent());
        Files.writeString(program, "");
        return Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
