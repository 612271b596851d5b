package turtlelab.classroom.lesson.check;

/**
 * An entry of a lesson's history: an optional command and the lab's state right after it.
 * @param at wall-clock milliseconds
 */
public record Moment(long at, Call call, Scene scene) {
    /**
 * Creates an observation without a command.
 */
    public static Moment seen(long at, Scene scene) {
        return new Moment(at, Call.NONE, scene);
    }
}
