package turtlelab.node.labcontrol;

import java.io.IOException;
import turtlelab.common.base.Clock;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.node.labcontrol.UnsyncedWriteLog.Operation;
import turtlelab.node.labcontrol.UnsyncedWriteLog.UndoSource;

/** A disk that the lab can make full, slow or failing, with the operating system's error texts. */
final class FaultyDisk implements IoInterceptor {

    private final Clock time;
    private final UnsyncedWriteLog unsynced;
    private volatile NodeFaults faults = NodeFaults.NONE;

    FaultyDisk(Clock time) {
        this.time = time;
        this.unsynced = new UnsyncedWriteLog(time);
    }

    UnsyncedWriteLog unsynced() {
        return unsynced;
    }

    synchronized void set(NodeFaults next) {
        faults = next;
        notifyAll();
    }

    @Override
    public void write(Object file, long length, UndoSource undo, Operation write) throws IOException {
        checkSpace();
        unsynced.write(file, length, undo, write);
    }

    @Override
    public void read(Operation read) throws IOException {
        unsynced.access(read);
    }

    @Override
    public void changeMetadata(Operation change) throws IOException {
        unsynced.barrier(change);
    }

    @Override
    public void checkSpace() throws IOException {
        if (faults.full()) {
            throw new IOException("No space left on device");
        }
    }

    @Override
    public void sync(Object file, Operation sync) throws IOException {
        if (faults.syncMillis() > 0) {
            delaySync();
        }
        if (faults.syncFails()) {
            throw new IOException("Input/output error");
        }
        unsynced.sync(file, sync);
    }

    /** Reads the delay again after each change, so that healing releases a waiting sync. */
    private synchronized void delaySync() {
        long start = time.nanos();
        try {
            for (long left = faults.syncMillis();
                    left > 0;
                    left = faults.syncMillis() - time.since(start).toMillis()) {
                wait(left);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
