package turtlelab.labctl.cli.room;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.roll.Roll;
import turtlelab.classroom.room.roll.Store;
import turtlelab.classroom.room.teacher.Order;
import turtlelab.classroom.room.teacher.RoomServer;
import turtlelab.drivers.exec.CtrlC;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.view.Browser;

/** {@code labctl room serve}. */
@Command(
        name = "serve",
        header = "Open a room, and see on a page who is at which lesson.",
        description =
                "Runs until Ctrl-C, or until it has been idle for an hour. Seats and the join code survive a restart, in .lab-room/room.jsonl, for 24 hours.",
        footer = {
            "%nExamples:",
            "  labctl room serve --listen 192.168.1.20",
            "  labctl room serve --forget"
        })
final class RoomServeCommand extends RoomVerb {
    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "This machine's LAN address; without it only this machine can join.")
    private @Nullable String listen;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "Default: " + RoomAddress.USUAL_PORT + "; 0 takes a free one.")
    private @Nullable Integer port;

    @Option(names = "--forget", description = "Remove what is stored, and store nothing.")
    private boolean forget;

    @Option(names = "--no-open", description = "Only print the page's address.")
    private boolean noOpen;

    @Override
    void run() throws InterruptedException {
        var where = where();
        room().show().ifPresent(RoomServeCommand::refuseSecond);
        var store = forget ? Store.none() : room().store();
        var plans = Lessons.plans(options.session());
        var roll = new Roll(store, plans, InstantSource.system(), new SecureRandom());
        try (var _ = CtrlC.interruptsThisThread(() -> tell("Closing the room. All labs keep running."));
                var _ = (Tidying) messenger()::tidy;
                var server = open(where, roll);
                var browser = new Browser(options.session())) {
            if (forget) {
                room().roll().delete();
            }
            announce(server, roll);
            if (!noOpen && browser.open(server.page())) {
                tell("The page opens in your browser.");
            }
            server.stayWhileUsed(this::tell);
            tell("No requests for an hour: closing the room.");
        }
    }

    /** The last step of closing, which Ctrl-C must wait for. */
    private interface Tidying extends AutoCloseable {
        @Override
        void close();
    }

    private RoomAddress where() {
        if ("0.0.0.0".equals(listen)) {
            throw Given.wrong("--listen 0.0.0.0: name one address" + choice());
        }
        var named = listen == null ? options.session().host() : listen;
        return RoomAddress.parse(port == null ? named : named + ":" + port);
    }

    private static String choice() {
        var own = RoomAddress.ofThisMachine();
        return own.isEmpty() ? "" : "; this machine has " + String.join(", ", own);
    }

    private static void refuseSecond(Order.Shown open) {
        throw new LabFailure(
                LabFailure.Kind.REFUSED,
                "a room is open here already, at %s: see `labctl room show`, or end it by Ctrl-C"
                        .formatted(open.address()));
    }

    private RoomServer open(RoomAddress where, Roll roll) {
        try {
            return RoomServer.open(where, roll, room(), time());
        } catch (IOException e) {
            throw new LabFailure(LabFailure.Kind.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
    }

    private void announce(RoomServer server, Roll roll) {
        print(invitation(server.address().toString(), roll.code()));
        print("Your own page: " + server.page());
        if (server.address().host().isLoopbackAddress()) {
            tell("Only this machine can join. For others use --listen ADDRESS" + choice() + ".");
        } else {
            tell("Traffic is not encrypted: anyone on this network can read names, lessons and");
            tell("messages, and impersonate a seat. Open your page on this machine only.");
        }
        if (!roll.rows().isEmpty()) {
            tell("The room remembers " + seats(roll.rows().size()) + "; --forget begins anew.");
        }
    }
}
