package turtlelab.classroom.lesson.check;

import java.util.Objects;

/**
 * An entry of a lesson's history: an optional command or request, and the lab's state after it.
 *
 * @param at wall-clock milliseconds
 */
public record LessonObservation(long at, RecordedCommand call, ServedRequest request, ObservedLab scene) {
    public LessonObservation {
        request = Objects.requireNonNullElse(request, ServedRequest.NONE); // in older histories
    }

    /** Creates an observation of the state alone. */
    public static LessonObservation of(long at, ObservedLab lab) {
        return of(at, RecordedCommand.NONE, lab);
    }

    public static LessonObservation of(long at, RecordedCommand call, ObservedLab lab) {
        return new LessonObservation(at, call, ServedRequest.NONE, lab);
    }

    public static LessonObservation of(long at, ServedRequest request, ObservedLab lab) {
        return new LessonObservation(at, RecordedCommand.NONE, request, lab);
    }

    public boolean isStateOnly() {
        return call.equals(RecordedCommand.NONE) && request.equals(ServedRequest.NONE);
    }
}
