package turtlelab.labctl.cli.room;

import java.util.HashMap;
import java.util.Map;
import turtlelab.classroom.lesson.format.BadLesson;
import turtlelab.classroom.room.roll.Plan;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.lesson.Library;

/**
 * A reader of the teacher's lessons, which the roster uses to decide who is stuck.
 */
final class Lessons {
    private Lessons() {}

    /**
 * The duration and step count of each lesson, by name.
 */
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
