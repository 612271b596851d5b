package turtlelab.classroom.room.learner;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.web.Refusal;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;

/**
 * A reporter that sends the learner's progress on change and every five seconds. An unreachable room is retried every ten seconds for a minute, then every minute; it gets the current state, no backlog.
 */
final class Reporter {
    private static final Duration BEAT = Duration.ofSeconds(5);
    private static final Duration SOON = Duration.ofSeconds(10);
    private static final Duration SELDOM = Duration.ofMinutes(1);
    private static final int TRIES_SOON = 6;

    private final Line line;
    private final Clock time;
    private Optional<Message.At> told = Optional.empty();
    private Deadline due;
    private volatile int failures;

    Reporter(Line line, Clock time) {
        this.line = line;
        this.time = time;
        due = Deadline.in(Duration.ZERO, time);
    }

    /**
 * Whether the room acknowledged the last report.
 */
    boolean isHeard() {
        return failures == 0;
    }

    /**
     * Sends this, if it is time to.
     *
     * @throws Refusal when the seat has ended
     */
    void report(Message.At at) {
        var timeless = Optional.of(at.after(0));
        if (!due.isOver() && (!isHeard() || timeless.equals(told))) {
            return;
        }
        try {
            line.tell(at);
            told = timeless;
            failures = 0;
            due = Deadline.in(BEAT, time);
        } catch (IOException _) {
            tryLater();
        } catch (Refusal refusal) {
            if (refusal.status() == Message.UNSEATED) {
                throw refusal;
            }
            if (refusal.status() != Message.TOO_OFTEN) {
                tryLater();
            }
        }
    }

    private void tryLater() {
        int failed = failures + 1;
        failures = failed;
        due = Deadline.in(failed <= TRIES_SOON ? SOON : SELDOM, time);
    }
}
