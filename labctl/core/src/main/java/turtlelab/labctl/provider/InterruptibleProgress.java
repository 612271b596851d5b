package turtlelab.labctl.provider;

import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A progress display that ends with a hint if Ctrl-C is pressed before it is closed. The command's
 * threads run until the JVM halts, so their later progress is dropped. Thread-safe.
 */
final class InterruptibleProgress implements ProgressReporter {
    private final CtrlCHandler ctrlC;
    private final String hint;
    private ProgressReporter progress;

    InterruptibleProgress(ProgressReporter progress, String hint) {
        this.progress = progress;
        this.hint = hint;
        this.ctrlC = CtrlCHandler.exitsImmediately(this::interrupt);
    }

    synchronized void interrupt() {
        progress.note("labctl: interrupted. " + hint);
        progress = ProgressReporter.silent();
    }

    @Override
    public synchronized void stage(String node, String stage) {
        progress.stage(node, stage);
    }

    @Override
    public synchronized void note(String text) {
        progress.note(text);
    }

    @Override
    public synchronized void close() {
        ctrlC.close();
        progress.close();
    }
}
