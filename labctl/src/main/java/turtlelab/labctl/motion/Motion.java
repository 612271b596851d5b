package turtlelab.labctl.motion;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.Source;
import turtlelab.labctl.lab.LiveLab;

/**
 * A factory for the view's event sources: roles, logs, messages and the clock.
 */
public final class Motion {

    private Motion() {}

    /**
     * Nothing is opened before one of them is followed.
     *
     * @param lab gives the lab as it is now
     * @param failing is told a node whose count of failed calls is new
     */
    public static List<Source> sources(Supplier<LiveLab> lab, Consumer<String> failing) {
        return List.of(new LensSource(lab, failing), new RelaySource(lab), new ClockSource(lab));
    }
}
