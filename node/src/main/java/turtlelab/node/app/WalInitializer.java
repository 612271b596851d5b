package turtlelab.node.app;

import java.io.IOException;
import java.nio.file.Path;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.engine.ForcedCluster;
import turtlelab.node.consensus.engine.RaftBootstrap;
import turtlelab.node.consensus.raft.RaftLimits;
import turtlelab.node.consensus.wal.FileLogDirectory;
import turtlelab.node.consensus.wal.MeasuredLogDirectory;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.consensus.wal.WalMetrics;
import turtlelab.node.consensus.wal.WalRules;
import turtlelab.node.discovery.NodeIdentity;
import turtlelab.node.labcontrol.DiskLayer;

/** The opener of this node's WAL; an initial member's WAL begins with the initial membership. */
record WalInitializer(Path directory, DiskLayer disk) {

    /**
     * Opens the WAL, writing the bootstrap entries if this initial member has not done so yet.
     *
     * @param metrics records the disk activity from now on
     */
    Wal open(NodeIdentity identity, AppliedState state, WalMetrics metrics) throws IOException {
        if (identity.isInitialMember() && state.position().equals(LogPosition.ORIGIN)) {
            try (var log = wal(WalMetrics.unexported())) {
                if (RaftBootstrap.isDue(log.recovered())) {
                    RaftBootstrap.write(log, RaftBootstrap.entries(identity.initialMembers()));
                }
            }
        }
        return wal(metrics);
    }

    /** Permanently removes all other members, as {@code --force-new-cluster} requires. */
    void forceNewCluster(NodeIdentity identity, AppliedState state) throws IOException {
        try (var log = wal(WalMetrics.unexported())) {
            ForcedCluster.force(log, state, identity.member());
        }
    }

    private Wal wal(WalMetrics metrics) throws IOException {
        return new Wal(
                new MeasuredLogDirectory(disk.forLog(FileLogDirectory.open(directory)), metrics),
                Wal.SEGMENT_BYTES,
                RaftLimits.DEFAULTS.retainedBytes(),
                WalRules.STRICT);
    }
}
