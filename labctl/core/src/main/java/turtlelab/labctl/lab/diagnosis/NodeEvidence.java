package turtlelab.labctl.lab.diagnosis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.NodeUrls;
import turtlelab.labctl.lab.SettingEdit;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.status.ExitError;
import turtlelab.labctl.lab.status.NodeLogProbe;

/**
 * What is known about one node beyond its row in the snapshot.
 *
 * @param failure why it does not run or cannot start; empty if it runs, or if a start has yet to be tried
 * @param fsyncTime the time that more than 1% of its WAL syncs have exceeded
 * @param usage empty if it has not told it
 */
record NodeEvidence(
        NodeSpec node,
        List<SettingEdit> edits,
        Optional<ExitError> failure,
        Network network,
        Data data,
        Log log,
        Duration fsyncTime,
        Optional<DatabaseUsage> usage) {

    /**
     * A node's addresses.
     *
     * @param endpoint the client URL as this host reaches it
     * @param closed the addresses that accept no connection
     * @param arePortsTested whether a connection to each of its ports was tried
     * @param taken an address that a stopped node cannot bind
     */
    record Network(
            String endpoint, NodeUrls urls, List<String> closed, boolean arePortsTested, Optional<Diagnostic> taken) {}

    /**
     * A node's files, in the directories that its settings name.
     *
     * @param leftBehind present if a WAL is still where it was before those directories were edited
     * @param inaccessible a directory or file of a stopped node that its user may not read or write
     * @param canReplayWal whether its WAL was read, and has everything from which etcd builds the database
     * @param displacesOldCopy whether moving the data aside would delete an earlier copy
     */
    record Data(
            String wal,
            boolean hasWal,
            DatabaseState database,
            Optional<DatabaseState> leftBehind,
            Optional<String> inaccessible,
            boolean canReplayWal,
            boolean displacesOldCopy) {
        Data withContents(DatabaseState other, boolean isWalEnough) {
            return new Data(wal, hasWal, other, leftBehind, inaccessible, isWalEnough, displacesOldCopy);
        }
    }

    /**
     * A node's last run.
     *
     * @param file the file to which it logs instead of its output
     * @param isLeftRunning whether labctl has launched it, and has not ended it since
     */
    record Log(NodeLogProbe.LastRun run, Optional<String> file, boolean isLeftRunning) {
        static final Log UNREAD = new Log(NodeLogProbe.LastRun.UNREAD, Optional.empty(), false);
    }

    NodeEvidence with(Data other) {
        return new NodeEvidence(node, edits, failure, network, other, log, fsyncTime, usage);
    }

    List<SettingEdit> editsOf(List<String> variables) {
        return edits.stream().filter(it -> variables.contains(it.variable())).toList();
    }
}
