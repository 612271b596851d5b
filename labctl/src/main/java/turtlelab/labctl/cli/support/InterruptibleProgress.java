package turtlelab.labctl.cli.support;

import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.labctl.render.ProgressReporter;

/** A progress display that keeps a Ctrl-C handler installed until it is closed. */
record InterruptibleProgress(ProgressReporter progress, CtrlCHandler ctrlC)
        implements ProgressReporter {

    @Override
    public void stage(String node, String stage) {
        progress.stage(node, stage);
    }

    @Override
    public void note(String text) {
        progress.note(text);
    }

    @Override
    public void close() {
        ctrlC.close();
        progress.close();
    }
}
