package turtlelab.labctl.slowmotion;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.labctl.lab.LiveLab;

/** A factory for the view's event sources: roles, logs, messages and the clock. */
public final class RaftEventSources {

    private RaftEventSources() {}

    /**
     * Nothing is opened before one of them is followed.
     *
     * @param lab gives the lab as it is now
     * @param onFailedCall is told a node whose count of failed calls is new
     */
    public static List<LabEventSource> sources(Supplier<LiveLab> lab, Consumer<String> onFailedCall) {
        return List.of(new RaftStatusSource(lab, onFailedCall), new RelaySource(lab));
    }

    /** The source of the clock's speed, which costs the nodes nothing. */
    public static LabEventSource clock(Supplier<LiveLab> lab) {
        return new ClockSource(lab);
    }
}
