package turtlelab.classroom.lesson.engine;

import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonStep;

/** All that the {@link LessonEngine} knows about a participant's lesson. */
public record LessonState(Lesson lesson, LessonProgress progress, MoveHistory moves) {
    /** The state before the lab of the first step exists. The time is in wall-clock milliseconds. */
    public static LessonState initial(Lesson lesson, long now) {
        var progress = LessonProgress.begin(
                lesson.name(), lesson.minutes(), lesson.steps().size(), now);
        return new LessonState(lesson, progress, MoveHistory.NONE);
    }

    public LessonStep step() {
        return lesson.step(progress.step());
    }

    LessonState with(LessonProgress other) {
        return new LessonState(lesson, other, moves);
    }
}
