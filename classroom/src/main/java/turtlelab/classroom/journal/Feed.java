package turtlelab.classroom.journal;

import java.util.Optional;

/** The events of a lab, for any number of readers. */
public interface Feed {
    /**
     * Waits for what comes after a frame, a second at most. A reader keeps nothing but the identity
     * of his last frame, so no queue grows behind a slow one.
     *
     * @param after empty at first
     */
    Frame next(Optional<String> after) throws InterruptedException;

    /**
     * One server-sent event.
     *
     * @param id {@code EPOCH-NUMBER}
     * @param json one line: {@code {"now": MILLIS, "events": […]}}
     */
    record Frame(String id, Kind kind, String json) {}

    /** What a reader does with a frame. */
    enum Kind {
        /** Forget everything; these events make the picture of the last minutes. */
        WHOLE,
        CHANGES,
        /** Nothing has changed. */
        BEAT
    }
}
