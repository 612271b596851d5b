package turtlelab.classroom.seat;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.fixture.FakeWorkspace;
import turtlelab.classroom.room.participant.SeatClient;

class HostedSeatTest {
    private static final Duration RELEASE_AFTER = Duration.ofDays(1000);

    @Test
    void aSeatIsReleasedOnlyWhenNoPageHasAskedForItsTime(@TempDir Path folder) throws Exception {
        try (var participant = new FakeWorkspace(folder)) {
            participant.up();
            var room = new SeatClient((_, _, _) -> "{}", "token");
            var queue = new StartQueue(1, Duration.ofMinutes(1), participant.time);
            var seat = new HostedSeat(participant.workspace(), new HostedSeat.Secrets("a", "b"), room, queue);
            try {
                participant.time.pause(RELEASE_AFTER.multipliedBy(2));
                seat.open();
                seat.sweep(RELEASE_AFTER);
                assertThat(participant.driver.running()).hasSize(3);

                participant.time.pause(RELEASE_AFTER.multipliedBy(2));
                seat.sweep(RELEASE_AFTER);
                assertThat(participant.driver.running()).isEmpty();
                assertThat(new SeatLab(participant.workspace()).takeResumeCommands())
                        .containsExactly("labctl start turtle1 turtle2 turtle3");
            } finally {
                seat.close();
            }
        }
    }
}
