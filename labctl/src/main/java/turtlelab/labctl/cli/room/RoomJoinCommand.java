package turtlelab.labctl.cli.room;

import java.io.IOException;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.learner.Line;
import turtlelab.classroom.room.learner.Membership;
import turtlelab.classroom.room.message.Carrier;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Reason;

/** {@code labctl room join}. */
@Command(
        name = "join",
        header = "Take a seat in a teacher's room, and share your lesson and step.",
        description =
                "Runs in the background until `labctl room leave`, for 12 hours at most. It opens no port, and your lab does not depend on the room. Join again to change your name or what you allow; you keep your seat.",
        footer = {
            "%nExamples:",
            "  labctl room join 192.168.1.20 --code K7M-2QX --name Ada",
            "  labctl room join 192.168.1.20 --code K7M-2QX --show"
        })
final class RoomJoinCommand extends RoomVerb {
    @Parameters(paramLabel = "ADDRESS", description = "From the teacher's screen.")
    private String address = "";

    @Option(
            names = "--code",
            required = true,
            paramLabel = "CODE",
            description = "From the teacher's screen.")
    private String code = "";

    @Option(names = "--name", paramLabel = "NAME", description = "The name that the teacher sees.")
    private String name = "";

    @Option(
            names = "--teacher-may-reset",
            description = "Let the teacher reset your lesson without asking you.")
    private boolean mayReset;

    @Option(names = "--show", description = "Print each message instead of sending it.")
    private boolean show;

    @Override
    void run() throws InterruptedException {
        var room = RoomAddress.parse(address);
        var join = new Message.Join(code, name);
        try {
            if (show) {
                show(room, join);
            } else {
                join(room, join);
            }
        } catch (IOException e) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "no room answers at %s (%s): compare the address with the teacher's screen"
                            .formatted(room, Reason.of(e)),
                    e);
        }
    }

    private void join(RoomAddress room, Message.Join join)
            throws IOException, InterruptedException {
        var messenger = messenger();
        var before = messenger.seat().membership();
        var isHere = before.filter(it -> it.address().equals(room.toString()));
        var line = isHere.map(Membership::line).orElse(new Line(Carrier.to(room), ""));
        var ticket = line.join(join);
        if (before.isPresent() && isHere.isEmpty()) {
            var _ = before.get().leave(new Message.Leave(""), time());
        }
        long now = Instant.now().toEpochMilli();
        var membership = new Membership(room.toString(), ticket, join.name(), mayReset, now);
        messenger.end();
        messenger.seat().take(membership);
        messenger.wake();
        Sharing.of(membership).forEach(this::print);
    }

    private void show(RoomAddress room, Message.Join join) throws IOException {
        Carrier printer =
                (path, _, json) -> {
                    print("POST " + room.url() + path + " " + json);
                    return "";
                };
        var line = new Line(printer, "");
        line.tell(join);
        line.tell(new LessonLearner(options).at());
        line.tell(new Message.Listen(0));
        line.tell(new Message.Help(true, "only what you type after `labctl room help`"));
        line.tell(new Message.Leave(""));
        tell("Nothing was sent. There are no other messages; `at` goes out every 5 s.");
    }
}
