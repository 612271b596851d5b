package turtlelab.node.labcontrol;

import turtlelab.node.consensus.wal.LogDirectory;
import turtlelab.node.storage.files.StateFolder;

/** A layer that can wrap a node's access to its WAL and state files. */
public interface DiskLayer {

    /** Direct access. */
    DiskLayer PLAIN = new DiskLayer() {};

    default LogDirectory forLog(LogDirectory real) {
        return real;
    }

    default StateFolder forState(StateFolder real) {
        return real;
    }
}
