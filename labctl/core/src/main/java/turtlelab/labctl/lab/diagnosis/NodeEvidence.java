package turtlelab.labctl.lab.diagnosis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.NodeUrls;
import turtlelab.labctl.lab.SettingEdit;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.status.ExitError;

/**
 * What is known about one node beyond its row in the snapshot.
 *
 * @param failure why it does not run or cannot start; empty if it runs, or if a start has yet to be tried
 * @param fsyncTime the time that more than 1% of its WAL syncs have exceeded
 */
record NodeEvidence(
        NodeSpec node,
        List<SettingEdit> edits,
        Optional<ExitError> failure,
        Network network,
        Data data,
        Duration fsyncTime) {

    /**
     * A node's addresses.
     *
     * @param endpoint the client URL as this host reaches it
     * @param closed the addresses that accept no connection
     * @param taken an address that a stopped node cannot bind
     */
    record Network(String endpoint, NodeUrls urls, List<String> closed, Optional<Diagnostic> taken) {}

    /**
     * A node's files, in the directories that its settings name.
     *
     * @param leftBehind present if a WAL is still where it was before those directories were edited
     */
    record Data(String wal, boolean hasWal, DatabaseState database, Optional<DatabaseState> leftBehind) {}

    List<SettingEdit> editsOf(List<String> variables) {
        return edits.stream().filter(it -> variables.contains(it.variable())).toList();
    }
}
