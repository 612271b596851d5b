package turtlelab.labctl.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.drivers.exec.LabException;

/**
 * An installer of the labctl symlink and a completion for each shell. It replaces or removes only
 * files that {@code install} created, and keeps directories, which may be shared.
 *
 * @param launcher the target of the symlink
 */
public record LabctlInstaller(InstallPaths paths, Path launcher) {

    /** The marker in every installed completion script. */
    private static final String MARK = "# Put here by `labctl install`;";

    private static final String LAUNCHER = "labctl/bin/labctl";

    /**
     * Installs the symlink and the completions.
     *
     * @return the installed paths
     * @throws LabException before any change, if a path holds a file that labctl did not install
     */
    public List<Path> install(CommandTree labctl) {
        requireNoConflict();
        try {
            Files.createDirectories(paths.programs());
            Files.deleteIfExists(paths.labctl());
            Files.createSymbolicLink(paths.labctl(), launcher);
            for (var shell : CompletionShell.values()) {
                Files.createDirectories(paths.folder(shell));
                Files.writeString(paths.completion(shell), shell.script(labctl));
            }
            return present();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Removes the installed files.
     *
     * @return the removed paths
     * @throws LabException if another labctl is installed here, which shares the completions
     */
    public List<Path> uninstall() {
        if (exists(paths.labctl()) && !isOurLink()) {
            throw conflict(paths.labctl());
        }
        try {
            var removed = new ArrayList<Path>();
            for (var path : present()) {
                if (path.equals(paths.labctl()) || isOurScript(path)) {
                    Files.delete(path);
                    removed.add(path);
                }
            }
            return removed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void requireNoConflict() {
        if (exists(paths.labctl()) && !isOurLink()) {
            throw conflict(paths.labctl());
        }
        var other =
                paths.completions().filter(it -> exists(it) && !isOurScript(it)).findFirst();
        if (other.isPresent()) {
            throw conflict(other.get());
        }
    }

    private static LabException conflict(Path path) {
        var what = Files.isSymbolicLink(path) ? "points to " + target(path) : "was not installed by labctl";
        return LabException.refused("%s %s, and is left unchanged: move it away, then retry".formatted(path, what));
    }

    private List<Path> present() {
        return Stream.concat(Stream.of(paths.labctl()), paths.completions())
                .filter(LabctlInstaller::exists)
                .toList();
    }

    /** Whether the link points to this labctl, or to one that has since been moved or removed. */
    private boolean isOurLink() {
        var path = paths.labctl();
        if (!Files.isSymbolicLink(path)) {
            return false;
        }
        try {
            return Files.exists(path)
                    ? Files.isSameFile(path, launcher)
                    : target(path).endsWith(LAUNCHER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path target(Path link) {
        try {
            return Files.readSymbolicLink(link);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isOurScript(Path path) {
        try {
            return Files.isRegularFile(path) && new String(Files.readAllBytes(path), UTF_8).contains(MARK);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** True also for a dangling symlink. */
    private static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }
}
