package turtlelab.classroom.agenda;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.room.roster.LessonOutline;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.provider.CliSession;

/** A reader of the trainer's lessons, which the roster uses to decide who is stuck. */
public final class LessonPlans {
    private LessonPlans() {}

    /** The outline of each lesson by name, in course order. */
    public static Map<String, LessonOutline> plans(CliSession session) {
        var plans = new LinkedHashMap<String, LessonOutline>();
        try {
            for (var rawLesson :
                    BuiltInLessons.of(session.context().programLocator()).inCourseOrder()) {
                var lesson = rawLesson.parse();
                plans.put(lesson.name(), outline(lesson));
            }
        } catch (InvalidLessonException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
        return plans;
    }

    public static List<String> incidents(CliSession session) {
        return BuiltInLessons.incidents(session.context().programLocator()).names();
    }

    public static LessonOutline outline(Lesson lesson) {
        var questions = new HashMap<Integer, LessonOutline.Question>();
        var graded = new HashMap<Integer, String>();
        for (int i = 1; i <= lesson.steps().size(); i++) {
            int step = i;
            lesson.step(step)
                    .predict()
                    .map(it -> new LessonOutline.Question(it.ask(), it.answers(), it.right()))
                    .ifPresent(it -> questions.put(step, it));
            lesson.step(step).question().ifPresent(it -> graded.put(step, it.ask()));
        }
        return new LessonOutline(lesson.minutes(), lesson.steps().size(), questions, graded);
    }
}
