package turtlelab.labctl.cli.room;

import java.util.HashMap;
import java.util.Map;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.room.roster.LessonOutline;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.CliSession;
import turtlelab.labctl.lesson.BuiltInLessons;

/** A reader of the teacher's lessons, which the roster uses to decide who is stuck. */
final class LessonPlans {
    private LessonPlans() {}

    /** The duration and step count of each lesson, by name. */
    static Map<String, LessonOutline> plans(CliSession session) {
        var plans = new HashMap<String, LessonOutline>();
        try {
            for (var rawLesson : BuiltInLessons.of(session.context().programLocator()).sources()) {
                var lesson = rawLesson.parse();
                plans.put(
                        lesson.name(), new LessonOutline(lesson.minutes(), lesson.steps().size()));
            }
        } catch (InvalidLessonException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
        return plans;
    }
}
