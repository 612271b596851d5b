package turtlelab.labctl.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.exec.LabException;

class LabctlInstallerTest {

    private static final CommandTree LABCTL = new CommandTree(List.of(), "", List.of(), List.of(), false);

    @TempDir
    Path folder;

    private Path launcher;
    private InstallPaths installPaths;

    @BeforeEach
    void makeALauncher() throws IOException {
        launcher = launcherIn("checkout");
        installPaths = InstallPaths.ofUser(Map.of("HOME", folder.resolve("home").toString()));
    }

    private Path launcherIn(String checkout) throws IOException {
        var file = folder.resolve(checkout).resolve("labctl/bin/labctl");
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "#!/bin/sh\n");
    }

    private List<Path> files() throws IOException {
        try (var files = Files.walk(folder.resolve("home"))) {
            return files.filter(it -> !Files.isDirectory(it, LinkOption.NOFOLLOW_LINKS))
                    .toList();
        }
    }

    @Test
    void everyShellFindsLabctlAndItsCompletion() throws IOException {
        var home = folder.resolve("home");
        assertThat(new LabctlInstaller(installPaths, launcher).install(LABCTL))
                .containsExactly(
                        home.resolve(".local/bin/labctl"),
                        home.resolve(".local/share/bash-completion/completions/labctl"),
                        home.resolve(".local/share/zsh/site-functions/_labctl"),
                        home.resolve(".config/fish/completions/labctl.fish"));
        assertThat(home.resolve(".local/bin/labctl").toRealPath()).isEqualTo(launcher.toRealPath());
    }

    @Test
    void uninstallRemovesExactlyWhatWasInstalled() throws IOException {
        var installer = new LabctlInstaller(installPaths, launcher);
        installer.install(LABCTL);
        var own = Files.writeString(installPaths.programs().resolve("mine"), "mine");
        installer.install(LABCTL);
        assertThat(installer.uninstall()).hasSize(4);
        assertThat(files()).containsExactly(own);
        assertThat(installer.uninstall()).isEmpty();
    }

    @Test
    void aConflictingFileIsRefusedBeforeAnyChange() throws IOException {
        Files.createDirectories(installPaths.fish());
        var others = Files.writeString(installPaths.completion(CompletionShell.FISH), "mine");
        var installer = new LabctlInstaller(installPaths, launcher);
        assertThatThrownBy(() -> installer.install(LABCTL))
                .isInstanceOf(LabException.class)
                .hasMessageStartingWith(others + " was not installed by labctl, and is left unchanged: move");
        assertThat(files()).containsExactly(others);
        assertThat(installer.uninstall()).isEmpty();
        assertThat(others).hasContent("mine");
    }

    @Test
    void theLabctlOfAnotherCheckoutIsLeftAlone() throws IOException {
        var other = launcherIn("other");
        new LabctlInstaller(installPaths, other).install(LABCTL);
        var installer = new LabctlInstaller(installPaths, launcher);
        assertThatThrownBy(() -> installer.install(LABCTL)).hasMessageContaining("points to " + other);
        assertThatThrownBy(installer::uninstall).hasMessageContaining("points to " + other);
        assertThat(files()).hasSize(4);
    }

    @Test
    void aCheckoutThatHasMovedTakesOverWhatItLeft() throws IOException {
        new LabctlInstaller(installPaths, launcher).install(LABCTL);
        Files.move(folder.resolve("checkout"), folder.resolve("moved"));
        var moved = new LabctlInstaller(installPaths, folder.resolve("moved/labctl/bin/labctl"));
        assertThat(moved.install(LABCTL)).hasSize(4);
        assertThat(moved.uninstall()).hasSize(4);
        assertThat(files()).isEmpty();
    }

    @Test
    void rootInstallsSystemWide() {
        var all = InstallPaths.ofMachine(folder);
        assertThat(all.labctl()).isEqualTo(folder.resolve("usr/local/bin/labctl"));
        assertThat(all.completions()).allMatch(it -> it.startsWith(folder));
        assertThat(InstallPaths.of("root", Map.of()).labctl()).hasToString("/usr/local/bin/labctl");
    }

    @Test
    void aDirectoryMissingFromThePathGetsASetupHint() {
        var bin = installPaths.programs();
        assertThat(new ShellSetupHints(installPaths, Map.of("SHELL", "/bin/sh", "PATH", "/bin")).lines())
                .containsExactly(
                        bin + " is not on the PATH yet. Type this, and put it into ~/.profile:",
                        "  export PATH=\"" + bin + ":$PATH\"");
        assertThat(new ShellSetupHints(installPaths, Map.of("SHELL", "/bin/sh", "PATH", "/bin:" + bin)).lines())
                .isEmpty();
        assertThat(new ShellSetupHints(installPaths, Map.of("SHELL", "/usr/bin/zsh", "PATH", "" + bin)).lines())
                .last()
                .isEqualTo("  fpath=(" + installPaths.zsh() + " $fpath)");
    }
}
