package turtlelab.drivers.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import turtlelab.common.base.DebugLog;
import turtlelab.common.labcontrol.ControlConnection;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.ResetRequest;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.ShellCommand;

/**
 * The process of a turtled that has closed its node and waits to start another, which costs a tenth of a new JVM. It
 * has a PID file of its own, so the node counts as stopped.
 */
public final class StandbyProcess {

    private final Path home;
    private final Path log;
    private final DetachedProcess active;
    private final DetachedProcess standby;

    StandbyProcess(Path home, Path log) {
        this.home = home;
        this.log = log;
        active = new DetachedProcess(home, log);
        standby = new DetachedProcess(home, log, "standby.pid");
    }

    /**
     * Ends the node, and deletes its data, settings and log. A process that cannot be reset is killed.
     *
     * @param data the directory with the node's control socket
     */
    public void resetNode(Path data) {
        try {
            if (active.process().filter(it -> !it.paused()).isPresent()) {
                new LabSocket(data).send(ResetRequest.LINE, ResetRequest.TIMEOUT);
                Files.writeString(log, ""); // the process keeps the file open for appending
                movePidFile(active, standby);
            }
        } catch (IOException e) {
            DebugLog.recordFailure(home + " was not reset in place", e);
        }
        kill(active);
        if (isWaiting()) {
            FileTree.removeAllBut(home, Set.of(log, standby.pidFile().path(), new LabSocket(home).file()));
        } else {
            FileTree.remove(home);
        }
    }

    public boolean isWaiting() {
        return standby.isRunning();
    }

    /** Starts the command's node in the waiting process. If that is not possible, no process is left. */
    void resume(ShellCommand daemon) {
        if (!isWaiting()) {
            return;
        }
        if (!daemon.environment().containsKey(ResetRequest.VARIABLE)) {
            kill();
            return;
        }
        try {
            movePidFile(standby, active);
        } catch (IOException _) { // a concurrent start has taken it
            return;
        }
        var start =
                new ResetRequest.Start(daemon.args().subList(1, daemon.args().size()), daemon.environment());
        try {
            new LabSocket(home).send(ControlConnection.encode(start), ResetRequest.TIMEOUT);
        } catch (IOException e) {
            DebugLog.recordFailure(home + " was not started in place", e);
            kill(active);
        }
    }

    void kill() {
        kill(standby);
    }

    private static void kill(DetachedProcess process) {
        try {
            process.kill();
        } catch (InterruptedException _) { // the signal has been sent
            Thread.currentThread().interrupt();
        }
    }

    private static void movePidFile(DetachedProcess from, DetachedProcess to) throws IOException {
        Files.move(from.pidFile().path(), to.pidFile().path(), StandardCopyOption.ATOMIC_MOVE);
    }
}
