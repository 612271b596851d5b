package turtlelab.classroom.room.participant;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;

/**
 * A reporter that sends the participant's progress on change and every five seconds. An unreachable
 * room is retried every ten seconds for a minute, then every minute; it gets the current state, no
 * backlog.
 */
final class SeatReporter {
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);
    private static final Duration FAST_RETRY = Duration.ofSeconds(10);
    private static final Duration SLOW_RETRY = Duration.ofMinutes(1);
    private static final int FAST_RETRIES = 6;

    private final SeatClient client;
    private final Clock time;
    private Optional<SeatMessage.At> lastSent = Optional.empty();
    private Deadline due;
    private volatile int failures;

    SeatReporter(SeatClient client, Clock time) {
        this.client = client;
        this.time = time;
        due = Deadline.in(Duration.ZERO, time);
    }

    /** Whether the room acknowledged the last report. */
    boolean isConnected() {
        return failures == 0;
    }

    /**
     * Sends this, if it is time to.
     *
     * @throws WebException when the seat has ended
     */
    void report(SeatMessage.At at) {
        var timeless = Optional.of(at.after(0));
        if (!due.isOver() && (!isConnected() || timeless.equals(lastSent))) {
            return;
        }
        try {
            client.send(at);
            lastSent = timeless;
            failures = 0;
            due = Deadline.in(HEARTBEAT, time);
        } catch (IOException _) {
            tryLater();
        } catch (WebException e) {
            if (e.status() == SeatMessage.SEAT_GONE) {
                throw e;
            }
            if (e.status() != SeatMessage.RATE_LIMITED) {
                tryLater();
            }
        }
    }

    private void tryLater() {
        int failed = failures + 1;
        failures = failed;
        due = Deadline.in(failed <= FAST_RETRIES ? FAST_RETRY : SLOW_RETRY, time);
    }
}
