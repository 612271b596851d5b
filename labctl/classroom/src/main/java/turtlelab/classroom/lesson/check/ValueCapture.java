package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Optional;

/** The source of a placeholder that a lesson defines under {@code learn}. */
public sealed interface ValueCapture permits CapturePattern, StateCapture {
    /** Returns the latest value in this history. */
    Optional<String> from(List<LessonObservation> history);
}
