package turtlelab.node.lab;

import java.io.IOException;
import turtlelab.node.consensus.log.LogDirectory;
import turtlelab.node.storage.files.StateFolder;

/** What happens to writes and syncs on their way to the real files. */
interface Passage extends Disk {

    void beforeWrite() throws IOException;

    /** Whether the sync is to be done, once it may begin. */
    boolean admitSync() throws IOException;

    @Override
    default LogDirectory forLog(LogDirectory real) {
        return new SpoiltLog(real, this);
    }

    @Override
    default StateFolder forState(StateFolder real) {
        return new SpoiltState(real, this);
    }
}
