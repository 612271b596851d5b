package turtlelab.classroom.lesson.check;

/**
 * An entry of a lesson's history: an optional command and the lab's state right after it.
 *
 * @param at wall-clock milliseconds
 */
public record LessonObservation(long at, RecordedCommand call, ObservedLab scene) {
    /** Creates an observation without a command. */
    public static LessonObservation of(long at, ObservedLab observedLab) {
        return new LessonObservation(at, RecordedCommand.NONE, observedLab);
    }
}
