package turtlelab.node.labcontrol;

import java.io.IOException;
import turtlelab.node.consensus.wal.LogDirectory;
import turtlelab.node.labcontrol.UnsyncedWriteLog.Operation;
import turtlelab.node.labcontrol.UnsyncedWriteLog.UndoSource;
import turtlelab.node.storage.files.StateFolder;

/** An interceptor of the writes and syncs to a node's files. */
interface IoInterceptor extends DiskLayer {

    /** Runs a write that replaces {@code length} bytes of a file. */
    default void write(Object file, long length, UndoSource undo, Operation write) throws IOException {
        write.run();
    }

    /** Runs or skips the fsync of a file or directory. */
    void sync(Object file, Operation sync) throws IOException;

    default void read(Operation read) throws IOException {
        read.run();
    }

    /** Renames, deletes, truncates or closes a file. */
    default void changeMetadata(Operation change) throws IOException {
        change.run();
    }

    /** Fails if the disk is full. */
    default void checkSpace() throws IOException {}

    @Override
    default LogDirectory forLog(LogDirectory real) {
        return new InterceptedLog(real, this);
    }

    @Override
    default StateFolder forState(StateFolder real) {
        return new InterceptedState(real, this);
    }
}
