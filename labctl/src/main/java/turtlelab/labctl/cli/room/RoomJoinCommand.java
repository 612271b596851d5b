package turtlelab.labctl.cli.room;

import java.io.IOException;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.message.RoomTransport;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.participant.RoomMembership;
import turtlelab.classroom.room.participant.SeatClient;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.exec.LabException;

/** {@code labctl room join}. */
@Command(
        name = "join",
        header = "Take a seat in a trainer's room, and share your progress.",
        description = "Runs in the background until `labctl room leave`, for 12 hours at most."
                + " It opens no port, and your lab does not depend on the room."
                + " Join again to change your name or what you allow; you keep your seat.",
        footer = {
            "%nExamples:",
            "  labctl room join 192.168.1.20 --code K7M-2QX --name Ada",
            "  labctl room join 192.168.1.20 --code K7M-2QX --show"
        })
final class RoomJoinCommand extends BaseRoomCommand {
    @Parameters(paramLabel = "ADDRESS", description = "The room's address, from the trainer's screen.")
    private String address = "";

    @Option(
            names = "--code",
            required = true,
            paramLabel = "CODE",
            description = "The join code, from the trainer's screen.")
    private String code = "";

    @Option(names = "--name", paramLabel = "NAME", description = "The name that the trainer sees.")
    private String name = "";

    @Option(names = "--trainer-may-reset", description = "Let the trainer reset your lesson without asking you.")
    private boolean mayReset;

    @Option(names = "--show", description = "Print each message instead of sending it.")
    private boolean show;

    @Override
    void run() throws InterruptedException {
        var room = RoomAddress.parse(address);
        var join = new SeatMessage.Join(code, name, new LessonParticipant(options.workspace()).labSeat());
        try {
            if (show) {
                show(room, join);
            } else {
                join(room, join);
            }
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "no room answers at %s (%s): compare the address with the trainer's screen"
                            .formatted(room, IoErrors.describe(e)),
                    e);
        }
    }

    private void join(RoomAddress room, SeatMessage.Join join) throws IOException, InterruptedException {
        var agent = agent();
        var before = agent.seat().membership();
        var sameRoom = before.filter(it -> it.address().equals(room.toString()));
        var client = sameRoom.map(RoomMembership::client).orElse(new SeatClient(RoomTransport.to(room), ""));
        var ticket = client.join(join);
        if (before.isPresent() && sameRoom.isEmpty()) {
            var _ = before.get().leave(new SeatMessage.Leave(""), time());
        }
        long now = Instant.now().toEpochMilli();
        var membership = new RoomMembership(room.toString(), ticket, join.name(), mayReset, now, true);
        agent.stop();
        agent.seat().save(membership);
        agent.ensureRunning();
        SharingNotices.of(membership).forEach(this::print);
    }

    private void show(RoomAddress room, SeatMessage.Join join) throws IOException {
        RoomTransport printer = (path, _, json) -> {
            print("POST " + room.url() + path + " " + json);
            return "";
        };
        var client = new SeatClient(printer, "");
        client.send(join);
        client.send(new LessonParticipant(options.workspace()).progress());
        client.send(new SeatMessage.Listen(0));
        client.send(new SeatMessage.Help(true, "only what you type after `labctl room help`"));
        client.send(new SeatMessage.Leave(""));
        printErr("Nothing was sent. There are no other messages; `at` goes out every 5 s.");
    }
}
