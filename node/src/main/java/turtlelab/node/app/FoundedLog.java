package turtlelab.node.app;

import java.io.IOException;
import java.nio.file.Path;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.consensus.engine.Bootstrap;
import turtlelab.node.consensus.engine.ForcedCluster;
import turtlelab.node.consensus.log.FileLogDirectory;
import turtlelab.node.consensus.log.LogFigures;
import turtlelab.node.consensus.log.Wal;
import turtlelab.node.consensus.log.WalRules;
import turtlelab.node.consensus.raft.RaftLimits;
import turtlelab.node.discovery.Identity;
import turtlelab.node.lab.Disk;

/**
 * The opener of this node's WAL; an initial member's WAL begins with the initial membership.
 */
record FoundedLog(Path directory, Disk disk) {

    /**
 * Opens the WAL, writing the bootstrap entries if this initial member has not done so yet.
 * @param figures records the disk activity from now on
 */
    Wal open(Identity identity, AppliedState state, LogFigures figures) throws IOException {
        if (identity.founder() && state.position().equals(LogPosition.ORIGIN)) {
            try (var log = wal(LogFigures.ofNobody())) {
                if (Bootstrap.isDue(log.recovered())) {
                    Bootstrap.write(log, Bootstrap.entries(identity.founders()));
                }
            }
        }
        return wal(figures);
    }

    /**
 * Permanently removes all other members, as {@code --force-new-cluster} requires.
 */
    void force(Identity identity, AppliedState state) throws IOException {
        try (var log = wal(LogFigures.ofNobody())) {
            ForcedCluster.force(log, state, identity.member());
        }
    }

    private Wal wal(LogFigures figures) throws IOException {
        return new Wal(
                disk.forLog(FileLogDirectory.open(directory, figures)),
                Wal.SEGMENT_BYTES,
                RaftLimits.DEFAULTS.retainedBytes(),
                WalRules.STRICT);
    }
}
