package turtlelab.classroom.room.roll;

/**
 * What the teacher's own copy of a lesson tells of it.
 *
 * @param minutes what its author gives the whole of it
 */
public record Plan(int minutes, int steps) {
    /** For a lesson that only the learner has. */
    static final Plan UNKNOWN = new Plan(10, 0);
}
