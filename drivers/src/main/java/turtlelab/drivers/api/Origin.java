package turtlelab.drivers.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.join.text.WholeFile;

/**
 * The original and current path of a state directory that was moved, renamed or copied. The original path is taken from the nodes' configuration files.
 */
public record Origin(Path then, Path now) {

    private static final String SETTINGS = "turtled.conf";
    private static final Pattern DATA =
            Pattern.compile("^ETCD_DATA_DIR=\"?(/[^\"\\n]+)", Pattern.MULTILINE);

    /**
 * Detects a move from the first node whose configuration names another path; empty if none does.
 */
    public static Optional<Origin> of(Path now) {
        try (var nodes = Files.list(now)) {
            return nodes.map(node -> node.resolve(SETTINGS))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .flatMap(conf -> of(conf, now).stream())
                    .findFirst();
        } catch (NoSuchFileException | NotDirectoryException _) { // no node exists yet
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Origin> of(Path conf, Path now) {
        var data = DATA.matcher(read(conf));
        return data.find() ? ofData(Path.of(data.group(1)), now) : Optional.empty();
    }

    /**
 * Ignores a data directory that the user configured outside the lab.
 */
    private static Optional<Origin> ofData(Path data, Path now) {
        var home = data.getParent();
        var then = home == null ? null : home.getParent();
        return then != null
                        && data.endsWith("data")
                        && then.endsWith(now.getFileName())
                        && !isSame(then, now)
                ? Optional.of(new Origin(then, now))
                : Optional.empty();
    }

    private static boolean isSame(Path then, Path now) {
        try {
            return Files.isSameFile(then, now);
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

    /**
 * Rewrites the paths in a node's configuration to the current state directory.
 */
    public static void settle(Path conf, Path now) {
        if (Files.isRegularFile(conf)) {
            of(conf, now).ifPresent(it -> it.settle(conf));
        }
    }

    private void settle(Path conf) {
        WholeFile.write(conf, read(conf).replace(then + "/", now + "/"));
    }
}
