package turtlelab.classroom.seat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.fixture.FakeWorkspace;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.participant.RoomParticipant;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.roster.RosterRow;
import turtlelab.classroom.room.trainer.RoomFolder;
import turtlelab.classroom.room.trainer.RoomServer;
import turtlelab.common.base.Clock;

/** Tests of hosted seats with a real room on loopback. No seat starts a lab. */
class SeatHostTest {
    @TempDir
    Path folder;

    private RoomRoster roster;
    private RoomServer room;
    private FakeWorkspace trainer;
    private SeatHost host;

    private record IdleParticipant() implements RoomParticipant {
        @Override
        public SeatMessage.At progress() {
            return new SeatMessage.At("quorum", 2, false, 0, 0, 0, "1");
        }

        @Override
        public void show(String line) {}

        @Override
        public void replaceOffer(String line) {}

        @Override
        public boolean reset(boolean onlyStep) {
            return false;
        }
    }

    @BeforeEach
    void openRoom() throws IOException {
        var files = new RoomFolder(folder);
        roster = new RoomRoster(files.store(), Map.of(), List.of(), InstantSource.system(), new SecureRandom());
        room = RoomServer.open(RoomAddress.parse("127.0.0.1:0"), roster, files, Clock.SYSTEM);
        trainer = new FakeWorkspace(folder, Clock.SYSTEM);
        openHost();
    }

    private void openHost() {
        var settings = new HostSettings(
                folder.resolve("seats"),
                room.address(),
                roster.code(),
                2,
                Duration.ofDays(1),
                Optional.empty(),
                _ -> new IdleParticipant());
        host = new SeatHost(trainer.workspace(), settings);
        host.begin(token -> "http://127.0.0.1/seat#token=" + token);
    }

    @AfterEach
    void closeRoom() {
        host.close();
        room.close();
        trainer.close();
    }

    @Test
    void eachParticipantGetsASeatOfTheirOwnUntilAllAreTaken() {
        var ada = host.join("Ada");
        var bo = host.join("Bo");

        assertThat(host.open(ada)).isSameAs(host.open(ada)).isNotSameAs(host.open(bo));
        assertThatThrownBy(() -> host.open("")).hasMessageContaining("You have no seat here");
        assertThatThrownBy(() -> host.join("Cy")).hasMessageContaining("All 2 seats are taken");
        eventually(
                "both have reported",
                () -> roster.rows().stream().map(RosterRow::step).toList(),
                List.of(2, 2)::equals);
    }

    @Test
    void aSeatOutlivesItsServer() {
        var ada = host.join("Ada");
        host.close();
        assertThatThrownBy(() -> host.open(ada)).hasMessageContaining("The room is closing");

        openHost();

        assertThat(host.count()).isOne();
        assertThatCode(() -> host.open(ada)).doesNotThrowAnyException();
    }

    @Test
    void aDismissedSeatIsDeleted() {
        var ada = host.join("Ada");

        roster.dismiss(1, "The class is over.");

        eventually("the seat is gone", () -> host.count() == 0);
        assertThat(folder.resolve("seats/1")).doesNotExist();
        assertThatThrownBy(() -> host.open(ada)).hasMessageContaining("You have no seat here");
    }

    @Test
    void aCallForHelpInTheCommandBoxReachesTheTrainer() {
        host.open(host.join("Ada")).console().run("labctl room help stuck");

        eventually("the question has arrived", () -> roster.rows().getFirst().question(), "stuck"::equals);
    }
}
