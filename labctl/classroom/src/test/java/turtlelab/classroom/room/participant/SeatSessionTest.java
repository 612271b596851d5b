package turtlelab.classroom.room.participant;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.message.SeatTicket;
import turtlelab.common.base.Clock;
import turtlelab.common.base.RecordingClock;

@Timeout(60)
class SeatSessionTest {
    private final FakeRoom room = new FakeRoom();
    private final RoomMembership membership =
            new RoomMembership("127.0.0.1", new SeatTicket(1, ""), "", false, 0, true);
    private SeatFolder folder;

    @BeforeEach
    void join(@TempDir Path path) {
        folder = new SeatFolder(path);
        folder.save(membership);
    }

    /** Each pause of the reports is an hour, and then this happens; listening pauses for good. */
    private Optional<String> attend(Runnable hourly) throws InterruptedException {
        var reporting = Thread.currentThread();
        var hours = new RecordingClock();
        var time = new Clock() {
            @Override
            public long nanos() {
                return hours.nanos();
            }

            @Override
            public void pause(Duration length) throws InterruptedException {
                if (!Thread.currentThread().equals(reporting)) {
                    new CountDownLatch(1).await();
                }
                hours.pause(Duration.ofHours(1));
                hourly.run();
            }
        };
        InstantSource wall = () -> Instant.EPOCH.plusNanos(hours.nanos());
        return new SeatSession(folder, new FakeParticipant(), time, wall).run(membership, room.client());
    }

    @Test
    void aRoomThatNeverAnswersIsNotedOnceAndGivenUpAfterTwelveHours() throws InterruptedException {
        room.isGone = true;
        assertThat(attend(() -> {})).contains("your seat has ended (after 12 hours)");
        assertThat(folder.unreachableSince()).contains(Instant.EPOCH);
    }

    @Test
    void aRoomThatIsBackIsMarkedReachable() throws InterruptedException {
        room.isGone = true;
        assertThat(attend(() -> room.isGone = false)).isPresent();
        assertThat(folder.unreachableSince()).isEmpty();
    }

    @Test
    void itEndsWhenTheTrainerEndsTheSeat() throws InterruptedException {
        assertThat(attend(() -> room.status = SeatMessage.SEAT_GONE)).contains("no");
    }

    @Test
    void itEndsWhenTheParticipantHasJoinedAnew() throws InterruptedException {
        var other = new RoomMembership("127.0.0.1", new SeatTicket(1, ""), "", true, 1, true);
        assertThat(attend(() -> folder.save(other))).isEmpty();
    }
}
