package turtlelab.labctl.lab.diagnosis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.EtcdVersion;
import turtlelab.common.base.Json;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.status.ExitError;

/**
 * A reader of either engine's database. It works on a copy, and with turtled, since etcd's tools hang on some damage.
 */
final class DatabaseReader {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int EXIT_REJECTED = 1;
    private static final String ERROR = "Error: ";

    private DatabaseReader() {}

    static DatabaseState read(NodeData data) {
        if (!data.hasDatabase()) {
            return data.findInaccessible().isPresent() ? new DatabaseState.Unchecked() : new DatabaseState.Absent();
        }
        var turtled = data.lab().programs().findTurtled();
        // turtled also refuses a storage format that it does not know.
        if (turtled.isEmpty() || data.lab().engine().minorVersions().stream().anyMatch(EtcdVersion::isNewerThanKnown)) {
            return new DatabaseState.Unchecked();
        }
        try {
            var folder = Files.createTempDirectory("labctl-database");
            try {
                return read(data, turtled.get(), data.copyDatabase(folder));
            } finally {
                FileTree.remove(folder);
            }
        } catch (IOException | LabException e) {
            DebugLog.trace("a database could not be checked", e);
            return new DatabaseState.Unchecked();
        }
    }

    private static DatabaseState read(NodeData data, Path turtled, Path copy) {
        var command = ShellCommand.of(turtled.toString(), "snapshot", "status", copy.toString());
        var output = data.lab()
                .programs()
                .shell(TIMEOUT)
                .run(command.with(Map.of("TURTLED_HEAP", data.lab().spec().heap())));
        if (output.succeeded()) {
            return new DatabaseState.Readable(
                    Math.max(1, Json.read(output.out()).path("revision").asLong()));
        }
        var error = output.err().lines().filter(it -> it.startsWith(ERROR)).findFirst();
        // The host's own disk or memory can fail the check too.
        if (output.exitCode() != EXIT_REJECTED
                || error.isEmpty()
                || ExitError.Kind.of(error.get()).isOfHost()) {
            return new DatabaseState.Unchecked();
        }
        return new DatabaseState.Unreadable(error.get()
                .substring(ERROR.length())
                .replace(copy.toString(), data.database().toString()));
    }
}
