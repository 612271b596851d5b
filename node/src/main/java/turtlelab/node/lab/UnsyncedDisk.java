package turtlelab.node.lab;

import turtlelab.node.consensus.log.LogDirectory;
import turtlelab.node.lab.UnsyncedWriteLog.Operation;
import turtlelab.node.storage.files.StateFolder;

/**
 * A disk layer that skips every sync ({@code --unsafe-no-fsync}).
 */
public final class UnsyncedDisk implements Passage {
    private final Disk below;

    public UnsyncedDisk(Disk below) {
        this.below = below;
    }

    @Override
    public LogDirectory forLog(LogDirectory real) {
        return Passage.super.forLog(below.forLog(real));
    }

    @Override
    public StateFolder forState(StateFolder real) {
        return Passage.super.forState(below.forState(real));
    }

    @Override
    public void sync(Object file, Operation sync) {
        // Skipped: that is the purpose of the flag.
    }
}
