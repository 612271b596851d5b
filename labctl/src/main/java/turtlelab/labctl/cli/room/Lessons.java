package turtlelab.labctl.cli.room;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import turtlelab.classroom.room.roll.Roll;
import turtlelab.classroom.room.roll.Store;
import turtlelab.labctl.cli.open.LabOptions;

/** The teacher's own lessons, by which a roll judges who is stuck. */
final class Lessons {
    private Lessons() {}

    static Roll roll(Store store, LabOptions options) {
        return new Roll(store, Map.of(), InstantSource.system(), new SecureRandom());
    }
}
