package turtlelab.classroom.journal;

import java.util.Optional;

/** A feed of a lab's events, for any number of readers. */
public interface EventFeed {
    /**
     * Waits up to a second for the next frame. A reader's only state is the ID of its last frame,
     * so no queue grows behind a slow one.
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
        /** Replaces the reader's state with the events of the last minutes. */
        WHOLE,
        CHANGES,
        /** Nothing has changed. */
        BEAT
    }
}
