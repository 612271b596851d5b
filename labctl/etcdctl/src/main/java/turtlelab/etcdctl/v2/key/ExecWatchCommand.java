package turtlelab.etcdctl.v2.key;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import turtlelab.common.base.ShutdownHook;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.process.ChildCommand;
import turtlelab.etcdctl.v2.client.V2Invocation;

/**
 * {@code exec-watch KEY COMMAND}: runs the command at every change, which it finds in its
 * environment. One run after the other, in the order of the changes.
 */
public final class ExecWatchCommand {

    private static final int FAILED = 1;

    private final V2Invocation v2Invocation;

    public ExecWatchCommand(V2Invocation v2Invocation) {
        this.v2Invocation = v2Invocation;
    }

    /** Watches until interrupted. */
    public void run() throws InterruptedException {
        v2Invocation.cluster();
        var command = command();
        if (command.isEmpty()) {
            throw new CtlException(FAILED, "Error:  key and command to exec required");
        }
        var watch = new V2ResumingWatch(v2Invocation, v2Invocation.args().getFirst());
        try (var _ = ShutdownHook.exitingWithZero()) {
            while (true) {
                var change = watch.next();
                if (change.node().isDir()) {
                    v2Invocation
                            .streams()
                            .err()
                            .printf("Ignored dir %s change%n", change.node().key());
                } else {
                    run(command, change);
                }
            }
        }
    }

    /** Returns the arguments after the key and an optional {@code --}. */
    private List<String> command() {
        var rest = v2Invocation.args().stream().skip(1).toList();
        return !rest.isEmpty() && rest.getFirst().equals("--") ? rest.subList(1, rest.size()) : rest;
    }

    private void run(List<String> args, V2KeyEvent change) {
        try {
            new ChildCommand(args, environment(change)).exitStatus(v2Invocation.streams());
        } catch (IOException e) {
            throw new CtlException(FAILED, String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, String> environment(V2KeyEvent change) {
        return Map.of(
                "ETCD_WATCH_ACTION", change.action(),
                "ETCD_WATCH_KEY", change.node().key(),
                "ETCD_WATCH_MODIFIED_INDEX", String.valueOf(change.node().modifiedIndex()),
                "ETCD_WATCH_VALUE", change.node().value());
    }
}
