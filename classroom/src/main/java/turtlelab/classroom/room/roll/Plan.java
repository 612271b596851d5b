package turtlelab.classroom.room.roll;

/**
 * The length of a lesson, from the teacher's copy.
 * @param minutes the author's estimate
 */
public record Plan(int minutes, int steps) {
    /** For a lesson that only the learner has. */
    static final Plan UNKNOWN = new Plan(10, 0);
}
