package turtlelab.classroom.room.participant;

import java.io.IOException;
import java.io.UncheckedIOException;
import turtlelab.classroom.room.message.RoomText;
import turtlelab.classroom.room.message.TrainerNotice;
import turtlelab.classroom.web.WebException;

/** A listener that handles each trainer's notice once, as far as the participant has consented. */
final class NoticeListener {
    // The participant reads these as the trainer's words.
    private static final String REQUESTED = "Please restart this lesson: `labctl lesson reset`.";
    private static final String DONE = "I have reset this lesson for you.";
    private static final String RETRIED = "I have set this step up again for you.";
    private static final String FAILED = "I could not reset this lesson for you. Please try `labctl lesson reset`.";

    private final SeatClient client;
    private final RoomParticipant participant;
    private final boolean mayReset;
    private long last;

    NoticeListener(SeatClient client, RoomParticipant participant, boolean mayReset) {
        this.client = client;
        this.participant = participant;
        this.mayReset = mayReset;
    }

    /** Polls once; returns whether the room responded. */
    boolean listen() {
        try {
            client.listen(last).forEach(this::handle);
            return true;
        } catch (IOException | WebException _) { // the next report finds out what it means
            return false;
        } catch (UncheckedIOException _) { // a full disk loses this notice, and not the next
            return true;
        }
    }

    private void handle(TrainerNotice notice) {
        if (notice.number() <= last) {
            return;
        }
        last = notice.number();
        switch (notice.kind()) {
            case SAY -> show(notice);
            case RESET -> reset(notice.text());
        }
    }

    private void show(TrainerNotice notice) {
        var line = RoomText.escape(notice.text());
        if (notice.offer()) {
            // Accepting the current lesson would restart it.
            participant.replaceOffer(isCurrent(notice.lesson()) ? "" : line);
        } else {
            participant.show(retry(notice.retry()) ? RETRIED : line);
        }
    }

    private boolean retry(String lesson) {
        return mayReset && isCurrent(lesson) && participant.reset(true);
    }

    /** Ignored if the participant has moved on to another lesson. */
    private void reset(String lesson) {
        if (isCurrent(lesson)) {
            participant.show(!mayReset ? REQUESTED : participant.reset(false) ? DONE : FAILED);
        }
    }

    private boolean isCurrent(String lesson) {
        return !lesson.isEmpty() && lesson.equals(participant.progress().lesson());
    }
}
