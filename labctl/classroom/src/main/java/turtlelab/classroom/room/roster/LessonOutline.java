package turtlelab.classroom.room.roster;

/**
 * The length of a lesson, from the teacher's copy.
 *
 * @param minutes the author's estimate
 */
public record LessonOutline(int minutes, int steps) {
    /** For a lesson that only the learner has. */
    static final LessonOutline UNKNOWN = new LessonOutline(10, 0);
}
