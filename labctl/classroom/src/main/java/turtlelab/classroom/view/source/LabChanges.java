package turtlelab.classroom.view.source;

import turtlelab.common.base.ChangeSignal;

/** The signals that wake the sources of one view. Thread-safe. */
public final class LabChanges {
    private final ChangeSignal setup = new ChangeSignal();
    private final ChangeSignal any = new ChangeSignal();

    /** Signalled when the lab's files, its clock or the health of a node have changed, which is rare. */
    public ChangeSignal setup() {
        return setup;
    }

    /** Also signalled for each change of a role, a log or the held messages. */
    public ChangeSignal any() {
        return any;
    }

    /** Wakes all sources. */
    public void signalSetup() {
        setup.signal();
        any.signal();
    }
}
