package turtlelab.drivers.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.common.host.HostFiles;
import turtlelab.common.host.ProcessCommands;
import turtlelab.common.host.ProcessIdentity;
import turtlelab.drivers.api.NodeProcess;

/**
 * A file that identifies a process we launched. The child writes its own {@code /proc/PID/stat}
 * line before it execs the command, so it never runs unrecorded, even if labctl dies at that
 * moment.
 */
public record PidFile(Path path) {

    /** The number of fields in a record written by the parent. */
    private static final int FIELD_COUNT = 23;

    /** Wraps a command so that it records itself in this file before it runs. */
    public List<String> wrap(List<String> tokens) {
        var all = new ArrayList<>(ProcessCommands.recordPrefix(path));
        all.addAll(tokens);
        return all;
    }

    /** The recorded process, if it is running and its PID has not been reused. */
    public Optional<NodeProcess> process() {
        try {
            return ProcessIdentity.parse(Files.readString(path))
                    .map(ProcessIdentity.Stat::identity)
                    .flatMap(NodeProcess::findOnHost);
        } catch (IOException _) { // none was ever started here
            return Optional.empty();
        }
    }

    /** Deletes the file. */
    public void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Formats the record that the parent writes, which is available immediately and needs no {@code
     * /proc}. It ends with the directory's identity, which differs in a copy.
     */
    static String format(ProcessIdentity process, Path folder) throws IOException {
        var unused = " 0".repeat(18);
        return "%d (daemon) S%s %d %s%n"
                .formatted(process.pid(), unused, process.startTicks(), HostFiles.identity(folder));
    }

    /** Whether the record was written in a different directory. */
    boolean isCopied() {
        try {
            var tokens = Files.readString(path).strip().split(" ", -1);
            return tokens.length == FIELD_COUNT
                    && !tokens[FIELD_COUNT - 1].equals(HostFiles.identity(path.resolveSibling(".")));
        } catch (IOException _) { // deleted concurrently
            return false;
        }
    }
}
