package turtlelab.labctl.cli.room;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.roster.RosterRow;
import turtlelab.classroom.room.trainer.RoomServer;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.Clock;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.lab.LabFolder;

/** Tests of the participant's and trainer's commands, with a real room and a real agent process. */
@Timeout(120)
class RoomCommandIT {
    @TempDir
    Path home;

    private RoomAgent roomAgent;
    private RoomRoster roomRoster;
    private RoomServer server;

    @BeforeEach
    void open() throws IOException {
        Files.writeString(home.resolve("lab.yaml"), "");
        roomAgent = new RoomAgent(seat());
        var room = new RoomAgent(new LabFolder(home.resolve(".lab"))).room();
        roomRoster =
                new RoomRoster(room.store(), Map.of(), List.of("molasses"), InstantSource.system(), new SecureRandom());
        server = RoomServer.open(RoomAddress.parse("127.0.0.1:0"), roomRoster, room, Clock.SYSTEM);
    }

    @AfterEach
    void close() {
        roomAgent.stop();
        server.close();
    }

    private LabFolder seat() {
        return new LabFolder(home.resolve(".lab-7"));
    }

    private LabctlRun labctl(String line) {
        var words = line.replace("ROOM", server.address().toString()).replace("CODE", roomRoster.code());
        try (var driver = new RecordingDriver()) {
            return LabctlRun.labctl(home, driver, words.split(" ", -1));
        }
    }

    @Test
    void aSeatJoinsAsksIsAnsweredAndLeavesNothingBehind() {
        assertThat(labctl("room join ROOM --code CODE --name Ada --seat 7").out())
                .contains("seat 7", "as Ada", "You share: lesson and step");
        assertThat(labctl("room").out()).contains("You have not joined a room");
        assertThat(labctl("room help Who leads? --seat 7").exitCode()).isZero();
        assertThat(labctl("room show").out()).contains("idle, hand", ": Who leads?");

        assertThat(labctl("room say --to 7 Nobody yet.").out()).contains("Sent to seat 7.");
        eventually("the seat has the notice", () -> new ProgressStore(seat()).notice(), Optional::isPresent);
        assertThat(labctl("room --seat 7").out()).contains("Nobody yet.");
        assertThat(labctl("room offer incident molasses").out()).contains("to 1 seat.");
        eventually(
                "the seat shows the offer",
                () -> labctl("room --seat 7").out(),
                it -> it.contains("`labctl incident start molasses`"));

        var session = Labctl.session(Map.of("LAB_ROSTER", home.toString()), home);
        assertThat(new Labctl(session).call(session, List.of("down", "--seat=7")))
                .isZero();
        assertThat(roomAgent.isRunning()).as("after the down of another verb").isTrue();
        assertThat(labctl("down --seat 7").exitCode()).isZero();
        assertThat(roomAgent.isRunning()).isFalse();
        assertThat(roomAgent.seat().membership()).isPresent();

        assertThat(labctl("room leave Bye. --seat 7").exitCode()).isZero();
        assertThat(home.resolve(".lab-7-room")).doesNotExist();
        assertThat(roomRoster.rows()).extracting(RosterRow::remark).containsExactly("has left: Bye.");
        server.close();
        assertThat(labctl("room show --csv").out()).contains("\r\n7,Ada,,0,0,0,0,left,");
    }

    @Test
    void showPrintsTheMessagesAndSendsNone() {
        var shown = labctl("room join ROOM --code CODE --show --seat 7");
        assertThat(shown.out()).contains("/seat/join {\"code\":", "/seat/at {\"lesson\":\"\"");
        assertThat(roomRoster.rows()).isEmpty();
        assertThat(home.resolve(".lab-7-room")).doesNotExist();
    }

    @Test
    void errorsAreReportedInOneSentence() {
        refused("room join ROOM --code A", 2, "not the room's code");
        refused("room join 192.0.2.1 --code A --show", 2, "not a local network address");
        refused("room serve --listen 0.0.0.0", 1, "name one address");
        refused("room serve --forget --port 0", 2, "a room is open here already");
        refused("room offer lesson molasses", 1, "no such lesson or incident");
        refused("room help", 1, "you have not joined a room");
        refused("room reset 4", 1, "nobody has seat 4");
        refused("room dismiss 0", 1, "use 1 or more");
        refused("room say " + "x".repeat(501), 1, "shorten it to 500");
        refused("room say hello --seat 7", 4, "no room is open");
    }

    private void refused(String line, int exitCode, String why) {
        var labctlRun = labctl(line);
        assertThat(labctlRun.err()).contains(why).hasLineCount(1);
        assertThat(labctlRun.exitCode()).as(line).isEqualTo(exitCode);
    }
}
