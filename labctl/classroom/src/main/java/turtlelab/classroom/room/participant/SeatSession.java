package turtlelab.classroom.room.participant;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Clock;

/** A participant's session in a room: it sends reports and receives notices until the seat ends. */
public final class SeatSession {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LISTEN_DELAY = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final SeatFolder folder;
    private final RoomParticipant participant;
    private final Clock time;
    private final InstantSource wall;

    public SeatSession(SeatFolder folder, RoomParticipant participant, Clock time, InstantSource wall) {
        this.folder = folder;
        this.participant = participant;
        this.time = time;
        this.wall = wall;
    }

    /**
     * Runs the session.
     *
     * @return why the seat ended; empty if the participant left or rejoined
     */
    public Optional<String> run(RoomMembership membership, SeatClient client) throws InterruptedException {
        return runUntil(membership.ends(), membership, client);
    }

    /** The same for a hosted seat. It holds the participant's progress, so it must not expire as a laptop's does. */
    public Optional<String> runWithoutExpiry(RoomMembership membership, SeatClient client) throws InterruptedException {
        return runUntil(Instant.MAX, membership, client);
    }

    private Optional<String> runUntil(Instant end, RoomMembership membership, SeatClient client)
            throws InterruptedException {
        var reporter = new SeatReporter(client, time);
        var listener = new NoticeListener(client, participant, membership.mayReset());
        var thread = Thread.ofPlatform().daemon().name("room").start(() -> listen(listener, reporter));
        try {
            return report(end, membership, reporter);
        } catch (WebException unseated) {
            return Optional.of(unseated.reason());
        } finally {
            thread.interrupt();
        }
    }

    private Optional<String> report(Instant end, RoomMembership membership, SeatReporter reporter)
            throws InterruptedException {
        while (folder.membership().equals(Optional.of(membership))) {
            if (wall.instant().isAfter(end)) {
                return Optional.of("your seat has ended (after %d hours)".formatted(RoomMembership.LIFETIME.toHours()));
            }
            reporter.report(membership.shared(participant.progress()));
            if (reporter.isConnected()) {
                folder.markReachable();
            } else {
                folder.markUnreachable(wall.instant());
            }
            time.pause(POLL_INTERVAL);
        }
        return Optional.empty();
    }

    /** While the room is unreachable, only the reporter retries. */
    private void listen(NoticeListener listener, SeatReporter reporter) {
        try {
            while (true) {
                boolean hasFailed = reporter.isConnected() && !listener.listen();
                time.pause(hasFailed ? RETRY_DELAY : LISTEN_DELAY);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
