package turtlelab.ctl.v2.key;

import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.process.CtrlCEndsWell;
import turtlelab.ctl.v2.call.Call;

/** {@code watch}: waits for a change of a key and writes it; with {@code --forever}, for all. */
public final class WatchCommand {

    private final Call call;
    private final KeyOutput output;

    public WatchCommand(Call call) {
        this.call = call;
        this.output = new KeyOutput(call.format(), call.streams().out(), call.streams().err());
    }

    /**
 * Watches until the first change or, with {@code --forever}, until stdout closes.
 */
    public void run() throws InterruptedException {
        call.cluster();
        if (call.words().isEmpty()) {
            throw new CtlFailure(1, "Error:  key required");
        }
        var changes = new Changes(call, call.words().getFirst());
        try (var _ = new CtrlCEndsWell()) {
            boolean isEnough;
            do {
                isEnough = write(changes.next()) && !call.flags().isOn("forever");
            } while (!isEnough && !call.streams().out().checkError());
        }
    }

    /**
 * Returns whether it printed the event; directory changes are skipped.
 */
    private boolean write(KeyEvent event) {
        if (event.node().isDir()) {
            return false;
        }
        if (call.flags().isOn("recursive")) {
            call.streams().out().println("[" + event.action() + "] " + event.node().key());
        }
        output.write(event);
        return true;
    }
}
