package turtlelab.labctl.lesson;

import java.util.List;
import java.util.Optional;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.Step;
import turtlelab.classroom.lesson.check.Names;
import turtlelab.classroom.lesson.progress.Progress;

/**
 * The state of the current lesson after one check of its lab.
 * @param isRecorded whether this step is read-only, because it needs etcd and none is installed
 * @param unmet the sentences of its unmet conditions
 */
public record Sitting(
        Lesson lesson, Progress progress, Names names, boolean isRecorded, List<String> unmet) {

    public Step step() {
        return lesson.step(progress.step());
    }

    /** Whether nothing can be done before a reset. */
    public boolean isLabMissing() {
        return unmet.contains(Tutor.GONE) || unmet.contains(Tutor.NOT_READY);
    }

    /**
 * The text of this step.
 */
    public String text() {
        return names.in(step().recorded().filter(_ -> isRecorded).orElse(step().text()));
    }

    /** The hints that were asked for. */
    public List<String> hints() {
        return step().hints().stream().limit(progress.here().hints()).map(names::in).toList();
    }

    /** Its question; the right answer is in it only once the step is met. */
    public Optional<Event.Prediction> prediction() {
        return step().predict()
                .map(
                        it ->
                                new Event.Prediction(
                                        names.in(it.ask()),
                                        it.answers(),
                                        Optional.of(progress.here().chosen()).filter(n -> n > 0),
                                        Optional.of(it.right()).filter(_ -> progress.met()),
                                        Optional.of(names.in(it.because()))
                                                .filter(_ -> progress.met())));
    }

    /**
 * The whole state as an event for the page.
 */
    public Event.Lesson event(Optional<String> notice) {
        return new Event.Lesson(
                lesson.name(),
                lesson.title(),
                lesson.goal(),
                progress.step(),
                progress.steps(),
                text(),
                prediction(),
                unmet.stream().findFirst(),
                hints(),
                Optional.of(names.in(lesson.why())).filter(_ -> progress.isFinished()),
                notice);
    }

    Sitting with(Progress other) {
        return new Sitting(lesson, other, names, isRecorded, unmet);
    }
}
