package turtlelab.ctl.v2.key;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.process.Child;
import turtlelab.ctl.process.CtrlCEndsWell;
import turtlelab.ctl.v2.call.Call;

/**
 * {@code exec-watch KEY COMMAND}: runs the command at every change, which it finds in its
 * environment. One run after the other, in the order of the changes.
 */
public final class ExecWatchCommand {

    private static final int FAILED = 1;

    private final Call call;

    public ExecWatchCommand(Call call) {
        this.call = call;
    }

    /** Watches until interrupted. */
    public void run() throws InterruptedException {
        call.cluster();
        var command = command();
        if (command.isEmpty()) {
            throw new CtlFailure(FAILED, "Error:  key and command to exec required");
        }
        var changes = new Changes(call, call.words().getFirst());
        try (var _ = new CtrlCEndsWell()) {
            while (true) {
                var change = changes.next();
                if (change.node().isDir()) {
                    call.streams().err().printf("Ignored dir %s change%n", change.node().key());
                } else {
                    run(command, change);
                }
            }
        }
    }

    /**
 * Returns the arguments after the key and an optional {@code --}.
 */
    private List<String> command() {
        var rest = call.words().stream().skip(1).toList();
        return !rest.isEmpty() && rest.getFirst().equals("--")
                ? rest.subList(1, rest.size())
                : rest;
    }

    private void run(List<String> words, KeyEvent change) {
        try {
            new Child(words, environment(change)).exitStatus(call.streams());
        } catch (IOException e) {
            throw new CtlFailure(FAILED, String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, String> environment(KeyEvent change) {
        return Map.of(
                "ETCD_WATCH_ACTION", change.action(),
                "ETCD_WATCH_KEY", change.node().key(),
                "ETCD_WATCH_MODIFIED_INDEX", String.valueOf(change.node().modifiedIndex()),
                "ETCD_WATCH_VALUE", change.node().value());
    }
}
