package turtlelab.classroom.slowmotion;

import java.time.Duration;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.common.base.ChangeSignal;
import turtlelab.labctl.lab.LiveLab;

/** A factory for the view's sources of roles, logs, messages and the clock. Each connects when it is followed. */
public final class RaftEventSources {
    private RaftEventSources() {}

    /** The view's part in following the nodes. Its methods are called on several threads. */
    public interface NodeObserver {
        /** How often a node reports although nothing has changed, so that its silence is noticed. */
        Duration keepAliveInterval();

        /** The node's count of failed calls is new. Its metrics have the details. */
        void onFailedCall(String node);

        /** The node's report is overdue, or its connection has closed. */
        void onSilence(String node);
    }

    /**
     * The source of roles, timers and logs.
     *
     * @param lab gives the lab as it is now
     * @param changes is signalled when a node may have started
     */
    public static LabEventSource nodes(Supplier<LiveLab> lab, ChangeSignal changes, NodeObserver observer) {
        return new RaftStatusSource(lab, changes, observer);
    }

    /** The source of the messages at the relays. */
    public static LabEventSource messages(Supplier<LiveLab> lab) {
        return new RelaySource(lab);
    }

    /** The source of the clock's speed, which is read after each signal. */
    public static LabEventSource clock(Supplier<LiveLab> lab, ChangeSignal changes) {
        return new ClockSource(lab, changes);
    }
}
