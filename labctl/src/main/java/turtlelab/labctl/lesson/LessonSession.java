package turtlelab.labctl.lesson;

import java.util.List;
import java.util.Optional;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.LessonPlaceholders;

/**
 * The state of the current lesson after one check of its lab.
 *
 * @param isRecorded whether this step is read-only, because it needs etcd and none is installed
 * @param unmet the sentences of its unmet conditions
 */
public record LessonSession(
        Lesson lesson,
        LessonProgress progress,
        LessonPlaceholders placeholders,
        boolean isRecorded,
        List<String> unmet) {

    public LessonStep step() {
        return lesson.step(progress.step());
    }

    /** Whether nothing can be done before a reset. */
    public boolean isLabMissing() {
        return unmet.contains(LessonChecker.GONE) || unmet.contains(LessonChecker.NOT_READY);
    }

    /** The text of this step. */
    public String text() {
        return placeholders.expand(step().recorded().filter(_ -> isRecorded).orElse(step().text()));
    }

    /** The hints that were asked for. */
    public List<String> hints() {
        return step().hints().stream()
                .limit(progress.here().hints())
                .map(placeholders::expand)
                .toList();
    }

    /** Its question; the right answer is in it only once the step is met. */
    public Optional<LabEvent.Prediction> prediction() {
        return step().predict()
                .map(
                        it ->
                                new LabEvent.Prediction(
                                        placeholders.expand(it.ask()),
                                        it.answers(),
                                        Optional.of(progress.here().chosen()).filter(n -> n > 0),
                                        Optional.of(it.right()).filter(_ -> progress.met()),
                                        Optional.of(placeholders.expand(it.because()))
                                                .filter(_ -> progress.met())));
    }

    LessonSession with(LessonProgress other) {
        return new LessonSession(lesson, other, placeholders, isRecorded, unmet);
    }
}
