package turtlelab.classroom.lesson.check;

/**
 * A line of a lesson's history: a command, or none, and the lab as it was right after.
 *
 * @param at milliseconds of the wall clock
 */
public record Moment(long at, Call call, Scene scene) {
    /** One at which somebody only looked. */
    public static Moment seen(long at, Scene scene) {
        return new Moment(at, Call.NONE, scene);
    }
}
