package turtlelab.labctl.check;

import java.util.List;

/** A tracker of one node's process that tells crashes from exits that something asked for. */
final class NodeExitTracker {

    /** The process ID of a node that does not run. */
    static final long NONE = 0;

    private final NodeLogReader log;
    private final Listener listener;
    private long pid;
    private boolean exitExpected;

    interface Listener {
        void processChanged(boolean running);

        void crashed(List<String> logLines);
    }

    NodeExitTracker(long pid, NodeLogReader log, Listener listener) {
        this.pid = pid;
        this.log = log;
        this.listener = listener;
        if (pid == NONE) {
            listener.processChanged(false);
        }
    }

    /** Notes a fatal fault, which may be over before the next poll. */
    void expectExit() {
        exitExpected = true;
    }

    /**
     * Takes the current state.
     *
     * @param underFatalFault whether a fault that ends the process is active
     */
    void poll(long now, boolean underFatalFault) {
        if (now == pid) {
            exitExpected = underFatalFault;
            return;
        }
        var lines = log.next();
        lines.panic().ifPresentOrElse(listener::crashed, () -> {
            if (pid != NONE && !exitExpected && !underFatalFault && !lines.showsOrderlyStop()) {
                listener.crashed(lines.end());
            }
        });
        if (pid != NONE) {
            listener.processChanged(false);
        }
        if (now != NONE) {
            listener.processChanged(true);
        }
        pid = now;
        exitExpected = false;
    }

    /** Reports a panic that did not end the process, or ended one that no poll saw. */
    void finish() {
        log.next().panic().ifPresent(listener::crashed);
    }
}
