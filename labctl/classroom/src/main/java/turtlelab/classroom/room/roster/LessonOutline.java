package turtlelab.classroom.room.roster;

import java.util.List;
import java.util.Map;

/**
 * The length and the predictions of a lesson, from the trainer's copy.
 *
 * @param minutes the author's estimate
 * @param questions the predictions, by step number
 * @param gradedQuestions the questions about the live cluster, by step number
 */
public record LessonOutline(
        int minutes, int steps, Map<Integer, Question> questions, Map<Integer, String> gradedQuestions) {
    /** For a lesson that only the participant has. */
    static final LessonOutline UNKNOWN = new LessonOutline(10, 0, Map.of(), Map.of());

    /** A prediction's question, with the number of the right answer. */
    public record Question(String ask, List<String> answers, int right) {
        static final Question UNKNOWN = new Question("", List.of(), 0);
    }
}
