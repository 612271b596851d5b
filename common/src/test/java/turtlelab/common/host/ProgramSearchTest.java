package turtlelab.common.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramSearchTest {
    @TempDir
    Path root;

    private Path install(String name) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        HostFiles.makeExecutable(Files.createFile(file));
        return file;
    }

    private ProgramSearch onWindows(String folder) {
        return ProgramSearch.of(Map.of("Path", "\0;\"" + root.resolve(folder) + "\""), HostSystem.WINDOWS);
    }

    @Test
    void windowsFindsOnlyAFileWithAProgramsExtension() throws IOException {
        install("bin/vagrant");
        Files.createDirectory(root.resolve("bin/vagrant.com"));
        assertThat(onWindows("bin").find("vagrant")).isEmpty();
        var program = install("bin/vagrant.exe");
        assertThat(onWindows("bin").find("vagrant")).contains(program);
    }

    @Test
    void theShellOfGitForWindowsIsFoundOrAskedFor() throws IOException {
        install("Git/cmd/git.exe");
        assertThatThrownBy(onWindows("Git/cmd")::requireSh).hasMessageContaining("install Git for Windows");
        var sh = install("Git/bin/sh.exe");
        assertThat(onWindows("Git/cmd").requireSh()).isEqualTo(sh);
    }
}
