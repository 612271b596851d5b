package turtlelab.node.lab;

import java.io.IOException;
import java.time.Duration;
import turtlelab.join.base.Clock;
import turtlelab.join.hardship.Hardship;

/** A disk that is full, slow or failing when the lab says so, in the operating system's words. */
final class SpoiltDisk implements Passage {

    private final Clock time;
    private volatile Hardship hardship = Hardship.NONE;

    SpoiltDisk(Clock time) {
        this.time = time;
    }

    void set(Hardship next) {
        hardship = next;
    }

    @Override
    public void beforeWrite() throws IOException {
        if (hardship.full()) {
            throw new IOException("No space left on device");
        }
    }

    @Override
    public boolean admitSync() throws IOException {
        var now = hardship;
        if (now.syncMillis() > 0) {
            try {
                time.pause(Duration.ofMillis(now.syncMillis()));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        if (now.syncFails()) {
            throw new IOException("Input/output error");
        }
        return true;
    }
}
