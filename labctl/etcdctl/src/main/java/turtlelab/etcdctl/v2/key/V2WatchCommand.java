package turtlelab.etcdctl.v2.key;

import turtlelab.common.base.ShutdownHook;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.v2.client.V2Invocation;

/** {@code watch}: waits for a change of a key and writes it; with {@code --forever}, for all. */
public final class V2WatchCommand {

    private final V2Invocation v2Invocation;
    private final KeyOutput output;

    public V2WatchCommand(V2Invocation v2Invocation) {
        this.v2Invocation = v2Invocation;
        this.output = new KeyOutput(
                v2Invocation.format(),
                v2Invocation.streams().out(),
                v2Invocation.streams().err());
    }

    /** Watches until the first change or, with {@code --forever}, until stdout closes. */
    public void run() throws InterruptedException {
        v2Invocation.cluster();
        if (v2Invocation.args().isEmpty()) {
            throw new CtlException(1, "Error:  key required");
        }
        var watch = new V2ResumingWatch(v2Invocation, v2Invocation.args().getFirst());
        try (var _ = ShutdownHook.exitingWithZero()) {
            boolean isEnough;
            do {
                isEnough = write(watch.next()) && !v2Invocation.flags().isOn("forever");
            } while (!isEnough && !v2Invocation.streams().out().checkError());
        }
    }

    /** Returns whether it printed the event; directory changes are skipped. */
    private boolean write(V2KeyEvent event) {
        if (event.node().isDir()) {
            return false;
        }
        if (v2Invocation.flags().isOn("recursive")) {
            v2Invocation
                    .streams()
                    .out()
                    .println("[" + event.action() + "] " + event.node().key());
        }
        output.write(event);
        return true;
    }
}
