package turtlelab.labctl.cli.room;

import java.util.HashMap;
import java.util.Map;
import turtlelab.classroom.lesson.format.BadLesson;
import turtlelab.classroom.room.roll.Plan;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.lesson.Library;

/** The teacher's own lessons, by which a roll judges who is stuck. */
final class Lessons {
    private Lessons() {}

    /** The time and the steps of each, by its name. */
    static Map<String, Plan> plans(Session session) {
        var plans = new HashMap<String, Plan>();
        try {
            for (var draft : Library.of(session.surroundings().programs()).drafts()) {
                var lesson = draft.read();
                plans.put(lesson.name(), new Plan(lesson.minutes(), lesson.steps().size()));
            }
        } catch (BadLesson e) {
            throw new LabFailure(LabFailure.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
        return plans;
    }
}
