package turtlelab.drivers.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.common.text.AtomicFile;

/**
 * The original and current path of a state directory that was moved, renamed or copied. The
 * original path is taken from the nodes' configuration files.
 */
public record LabRelocation(Path original, Path current) {

    private static final String SETTINGS = "turtled.conf";
    private static final Pattern DATA = Pattern.compile("^ETCD_DATA_DIR=\"?(/[^\"\\n]+)", Pattern.MULTILINE);

    /**
     * Detects a move from the first node whose configuration names another path; empty if none
     * does.
     */
    public static Optional<LabRelocation> of(Path current) {
        try (var nodes = Files.list(current)) {
            return nodes.map(node -> node.resolve(SETTINGS))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .flatMap(conf -> of(read(conf), current).stream())
                    .findFirst();
        } catch (NoSuchFileException | NotDirectoryException _) { // no node exists yet
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<LabRelocation> of(String conf, Path current) {
        var data = DATA.matcher(conf);
        return data.find() ? ofData(Path.of(data.group(1)), current) : Optional.empty();
    }

    /** Ignores a data directory that the user configured outside the lab. */
    private static Optional<LabRelocation> ofData(Path data, Path current) {
        var home = data.getParent();
        var original = home == null ? null : home.getParent();
        return original != null
                        && data.endsWith("data")
                        && original.endsWith(current.getFileName())
                        && !isSame(original, current)
                ? Optional.of(new LabRelocation(original, current))
                : Optional.empty();
    }

    private static boolean isSame(Path original, Path current) {
        try {
            return Files.isSameFile(original, current);
        } catch (IOException _) { // it no longer exists
            return false;
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Rewrites the paths in a node's configuration to the current state directory. */
    public static void updatePaths(Path conf, Path current) {
        if (Files.isRegularFile(conf)) {
            var text = read(conf);
            var updated = relocate(text, current);
            if (!updated.equals(text)) {
                AtomicFile.write(conf, updated);
            }
        }
    }

    /** The text of a node's configuration with the paths of the current state directory. */
    public static String relocate(String conf, Path current) {
        return of(conf, current)
                .map(it -> conf.replace(it.original + "/", current + "/"))
                .orElse(conf);
    }
}
