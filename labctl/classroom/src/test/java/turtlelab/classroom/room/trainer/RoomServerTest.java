package turtlelab.classroom.room.trainer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.message.RoomTransport;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.message.TrainerNotice;
import turtlelab.classroom.room.participant.SeatClient;
import turtlelab.classroom.room.roster.AgendaRow;
import turtlelab.classroom.room.roster.RoomOffer;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.roster.RosterRow;
import turtlelab.common.base.Json;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.base.TestTimeouts;

/** Real seats and a real server, on loopback. */
@Timeout(120)
class RoomServerTest {
    private static final SeatMessage.At AT = new SeatMessage.At("quorum", 2, false, 1, 0, 30, "1");

    private final RecordingClock time = new RecordingClock();
    private RoomFolder folder;
    private RoomRoster roomRoster;
    private RoomServer server;

    @BeforeEach
    void open(@TempDir Path path) throws IOException {
        folder = new RoomFolder(path);
        openAt(RoomAddress.parse("127.0.0.1:0"));
    }

    private void openAt(RoomAddress where) throws IOException {
        roomRoster = loadRoster();
        server = RoomServer.open(where, roomRoster, folder, time);
    }

    /** The roster that a restart would find now. */
    private RoomRoster loadRoster() {
        var roster = new RoomRoster(
                folder.store(), Map.of(), List.of("molasses"), InstantSource.system(), new SecureRandom());
        roster.setAgenda(List.of(new AgendaRow("9:00", new RoomOffer(RoomOffer.TALK, "Leases"), false, "Leases")));
        return roster;
    }

    @AfterEach
    void close() {
        server.close();
    }

    private SeatClient join(String name) throws IOException {
        var roomTransport = RoomTransport.to(server.address());
        var ticket = new SeatClient(roomTransport, "").join(new SeatMessage.Join(roomRoster.code(), name));
        return new SeatClient(roomTransport, ticket.token());
    }

    private static List<TrainerNotice> next(SeatClient seat) {
        return eventually("the seat has a notice", () -> seat.listen(0), notices -> !notices.isEmpty());
    }

    @Test
    void fiftySeatsReportAndAllHearTheTrainer() throws Exception {
        var seated = new CountDownLatch(50);
        var heard = new ArrayList<Future<List<TrainerNotice>>>();
        try (var seats = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 50; i++) {
                var name = "learner " + i;
                heard.add(seats.submit(() -> attend(name, seated)));
            }
            assertThat(seated.await(TestTimeouts.seconds(100), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(folder.send(new TrainerCommand.Say(RoomRoster.EVERYBODY, "Break."), TrainerCommand.Done.class))
                    .contains(new TrainerCommand.Done(50));
        }
        assertThat(heard).allMatch(it -> it.resultNow().getFirst().text().equals("Break."));
        var rows = folder.show().orElseThrow().seats();
        assertThat(rows).hasSize(50).allMatch(it -> it.step() == 2);
        assertThat(rows).extracting(RosterRow::name).doesNotHaveDuplicates();
    }

    private List<TrainerNotice> attend(String name, CountDownLatch seated) throws IOException {
        SeatClient seat;
        try {
            seat = join(name);
            seat.send(AT);
        } finally {
            seated.countDown();
        }
        return next(seat);
    }

    @Test
    void aSeatKeepsItsRowWhenTheRoomWasGoneAndIsBack() throws IOException {
        join("Ada");
        var bob = join("Bob");
        roomRoster.say(2, "before");
        long last = next(bob).getLast().number();
        server.close();
        assertThatThrownBy(() -> bob.send(AT)).isInstanceOf(IOException.class);
        assertThat(folder.show()).isEmpty();

        openAt(server.address());
        bob.send(AT);
        roomRoster.say(2, "after");
        assertThat(bob.listen(last)).extracting(TrainerNotice::text).containsExactly("after");
        assertThat(roomRoster.rows())
                .extracting(RosterRow::seat, RosterRow::name, RosterRow::step)
                .containsExactlyInAnyOrder(tuple(1, "Ada", 0), tuple(2, "Bob", 2));
    }

    @Test
    void anAcknowledgedChangeSurvivesAKill() throws Exception {
        var ada = join("Ada");
        assertThat(loadRoster().rows()).extracting(RosterRow::name).containsExactly("Ada");

        ada.send(new SeatMessage.Help(true, "Why?"));
        assertThat(loadRoster().rows()).extracting(RosterRow::question).containsExactly("Why?");

        order(new TrainerCommand.Lower(1));
        assertThat(loadRoster().rows()).extracting(RosterRow::hand).containsExactly(false);

        order(new TrainerCommand.Next(0));
        assertThat(loadRoster().agenda()).extracting(AgendaRow::current).containsExactly(true);

        order(new TrainerCommand.Dismiss(1, ""));
        assertThat(loadRoster().rows()).extracting(RosterRow::state).containsExactly(RosterRow.State.LEFT);

        join("Bob").send(new SeatMessage.Leave(""));
        assertThat(loadRoster().rows())
                .extracting(RosterRow::name, RosterRow::state)
                .contains(tuple("Bob", RosterRow.State.LEFT));
    }

    private void order(TrainerCommand command) {
        assertThat(folder.send(command, TrainerCommand.Done.class)).contains(new TrainerCommand.Done(1));
    }

    @Test
    void aRoomThatCannotStoreItsRosterTakesSeatsAndWarnsOnce() throws Exception {
        var file = folder.roster().path();
        Files.delete(file);
        var obstacle = Files.createDirectories(file.resolve("obstacle"));

        join("Ada").send(AT);
        var warnings = new ArrayList<String>();
        time.pause(Duration.ofMinutes(59));
        server.runUntilIdle(warnings::add);

        assertThat(roomRoster.rows()).extracting(RosterRow::step).containsExactly(2);
        assertThat(warnings).singleElement().asString().contains("a restart would lose the seats");
        Files.delete(obstacle);
        Files.delete(file);
    }

    @Test
    void eachCallerMayDoOnlyItsOwn() throws Exception {
        var seat = join("Ada").token();
        var page = server.page().getFragment().replace("token=", "");
        var own = server.address().url();
        var say = Json.write(new TrainerCommand.Say(1, "hello"));
        var at = Json.write(AT);

        assertThat(status("/order/say", own, page, say)).isEqualTo(200);
        assertThat(status("/order/show", own, "none", "{}")).isEqualTo(401);
        assertThat(status("/order/say", own, seat, say)).isEqualTo(401);
        assertThat(status("/order/say", "null", page, say)).isEqualTo(403);
        assertThat(status("/terminal/show", "", seat, "{}")).isEqualTo(401);
        assertThat(status("/seat/at", own, seat, at)).isEqualTo(403);
        assertThat(status("/seat/at", "", page, at)).isEqualTo(SeatMessage.SEAT_GONE);
        assertThat(status("/seat/at", "", seat, at + " ".repeat(4096))).isEqualTo(413);
        assertThat(status("/seat/at", "", seat, at.replace("30", "-30"))).isEqualTo(400);
        assertThat(status("/seat/join", "", "none", "{\"code\":\"\",\"name\":\"\"}"))
                .isEqualTo(403);
        assertThat(roomRoster.rows()).extracting(RosterRow::step).containsExactly(0);
    }

    private int status(String path, String origin, String token, String json) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(server.address().url() + path))
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(json));
        if (!origin.isEmpty()) {
            request.header("Origin", origin);
        }
        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    @Test
    void itStaysForAnHourAfterTheLastCall() throws Exception {
        time.pause(Duration.ofMinutes(59));
        join("Ada");
        time.pause(Duration.ofMinutes(60).minusSeconds(4));
        server.runUntilIdle(_ -> {});
        assertThat(time.since(0)).isEqualTo(Duration.ofMinutes(119));
        assertThat(folder.roster().path()).content().contains("Ada");
    }
}
