package turtlelab.labctl.motion;

import java.util.List;
import java.util.function.Supplier;
import turtlelab.classroom.event.Source;
import turtlelab.labctl.lab.LiveLab;

/** Roles, logs, messages and the clock of a lab, as sources of its picture. */
public final class Motion {

    private Motion() {}

    /**
     * Nothing is opened before one of them is followed.
     *
     * @param lab gives the lab as it is now
     * @param tempo is told how busy the nodes are
     */
    public static List<Source> sources(Supplier<LiveLab> lab, Tempo tempo) {
        return List.of(
                new LensSource(lab, tempo),
                new RelaySource(lab, tempo),
                new ClockSource(lab, tempo),
                new FolderBell(lab.get().folder().path(), tempo::stir));
    }
}
