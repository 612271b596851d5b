package turtlelab.classroom.room.learner;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import turtlelab.classroom.web.Refusal;
import turtlelab.join.base.Clock;

/**
 * A learner's session in a room: it sends reports and receives notices until the seat ends.
 */
public final class Attendance {
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration BETWEEN_LISTENS = Duration.ofMillis(500);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    private final SeatFolder folder;
    private final Learner learner;
    private final Clock time;
    private final InstantSource wall;

    public Attendance(SeatFolder folder, Learner learner, Clock time, InstantSource wall) {
        this.folder = folder;
        this.learner = learner;
        this.time = time;
        this.wall = wall;
    }

    /**
 * Runs the session.
 * @return why the seat ended; empty if the learner left or rejoined
 */
    public Optional<String> attend(Membership membership, Line line) throws InterruptedException {
        var reporter = new Reporter(line, time);
        var listener = new Listener(line, learner, membership.mayReset());
        var ear = Thread.ofPlatform().daemon().name("room").start(() -> listen(listener, reporter));
        try {
            return report(membership, reporter);
        } catch (Refusal unseated) {
            return Optional.of(unseated.sentence());
        } finally {
            ear.interrupt();
        }
    }

    private Optional<String> report(Membership membership, Reporter reporter)
            throws InterruptedException {
        while (folder.membership().equals(Optional.of(membership))) {
            if (wall.instant().isAfter(membership.ends())) {
                return Optional.of(
                        "your seat has ended (after %d hours)"
                                .formatted(Membership.LIFE.toHours()));
            }
            reporter.report(learner.at());
            if (reporter.isHeard()) {
                folder.noteAnswer();
            } else {
                folder.noteSilence(wall.instant());
            }
            time.pause(LOOK);
        }
        return Optional.empty();
    }

    /**
 * While the room is unreachable, only the reporter retries.
 */
    private void listen(Listener listener, Reporter reporter) {
        try {
            while (true) {
                boolean hasFailed = reporter.isHeard() && !listener.listen();
                time.pause(hasFailed ? AFTER_FAILURE : BETWEEN_LISTENS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
