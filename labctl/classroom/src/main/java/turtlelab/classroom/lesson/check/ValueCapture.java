package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The source of a placeholder that a lesson defines under {@code learn}. */
public sealed interface ValueCapture permits ReplicaCapture, CapturePattern, StateCapture {
    /** Returns the value that this history gives it, which is usually the latest one. */
    Optional<String> from(List<LessonObservation> history);

    /** Clauses that make the lab's observer measure what this needs. */
    default Stream<Clauses> clauses() {
        return Stream.of();
    }
}
