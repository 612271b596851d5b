package turtlelab.node.labcontrol;

import turtlelab.node.consensus.wal.LogDirectory;
import turtlelab.node.labcontrol.UnsyncedWriteLog.Operation;
import turtlelab.node.storage.files.StateFolder;

/** A disk layer that skips every sync ({@code --unsafe-no-fsync}). */
public final class UnsyncedDisk implements IoInterceptor {
    private final DiskLayer delegate;

    public UnsyncedDisk(DiskLayer delegate) {
        this.delegate = delegate;
    }

    @Override
    public LogDirectory forLog(LogDirectory real) {
        return IoInterceptor.super.forLog(delegate.forLog(real));
    }

    @Override
    public StateFolder forState(StateFolder real) {
        return IoInterceptor.super.forState(delegate.forState(real));
    }

    @Override
    public void sync(Object file, Operation sync) {
        // Skipped: that is the purpose of the flag.
    }
}
