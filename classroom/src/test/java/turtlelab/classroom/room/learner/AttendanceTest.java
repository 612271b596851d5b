package turtlelab.classroom.room.learner;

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
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.room.message.Ticket;
import turtlelab.join.base.Clock;
import turtlelab.join.base.HandClock;

@Timeout(60)
class AttendanceTest {
    private final FakeRoom room = new FakeRoom();
    private final Membership membership =
            new Membership("127.0.0.1", new Ticket(1, ""), "", false, 0);
    private SeatFolder folder;

    @BeforeEach
    void join(@TempDir Path path) {
        folder = new SeatFolder(path);
        folder.take(membership);
    }

    /** Each pause of the reports is an hour, and then this happens; listening pauses for good. */
    private Optional<String> attend(Runnable hourly) throws InterruptedException {
        var reporting = Thread.currentThread();
        var hours = new HandClock();
        var time =
                new Clock() {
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
        return new Attendance(folder, new FakeLearner(), time, wall)
                .attend(membership, room.line());
    }

    @Test
    void aRoomThatNeverAnswersIsNotedOnceAndGivenUpAfterTwelveHours() throws InterruptedException {
        room.isGone = true;
        assertThat(attend(() -> {})).contains("your seat has ended (after 12 hours)");
        assertThat(folder.silentSince()).contains(Instant.EPOCH);
    }

    @Test
    void aRoomThatIsBackEndsTheSilence() throws InterruptedException {
        room.isGone = true;
        assertThat(attend(() -> room.isGone = false)).isPresent();
        assertThat(folder.silentSince()).isEmpty();
    }

    @Test
    void itEndsWhenTheTeacherEndsTheSeat() throws InterruptedException {
        assertThat(attend(() -> room.status = Message.UNSEATED)).contains("no");
    }

    @Test
    void itEndsWhenTheLearnerHasJoinedAnew() throws InterruptedException {
        var other = new Membership("127.0.0.1", new Ticket(1, ""), "", true, 1);
        assertThat(attend(() -> folder.take(other))).isEmpty();
    }
}
