package turtlelab.labctl.cli.room;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.agenda.AgendaPlan;
import turtlelab.classroom.agenda.LessonPlans;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.roster.RosterStore;
import turtlelab.classroom.room.trainer.RoomServer;
import turtlelab.classroom.room.trainer.TrainerCommand;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.view.BrowserOpener;

/** {@code labctl room serve}. */
@Command(
        name = "serve",
        header = "Open a room, and see on a page who is at which lesson.",
        description = "Runs until Ctrl-C, or until it has been idle for an hour."
                + " Closing it deletes all hosted labs with their keys, and keeps their progress."
                + " Seats and the join code survive a restart, in .lab-room/room.jsonl, for 24 hours.",
        footer = {
            "%nExamples:",
            "  labctl room serve --listen 192.168.1.20",
            "  labctl room serve --host-labs --agenda half-day --listen 192.168.1.20",
            "  labctl room serve --forget"
        })
final class RoomServeCommand extends BaseRoomCommand {
    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "This machine's LAN address; without it only this machine can join.")
    private @Nullable String listen;

    @Option(
            names = "--port",
            paramLabel = "N",
            description =
                    "The port of the room (default: " + RoomAddress.DEFAULT_PORT + "). With 0, a free port is chosen.")
    private @Nullable Integer port;

    @Option(names = "--forget", description = "Delete the stored roster, and do not store this one.")
    private boolean forget;

    @Option(names = "--no-open", description = "Only print the page's address.")
    private boolean noOpen;

    @Option(
            names = "--agenda",
            paramLabel = "FILE",
            description = "The plan of the class: a file, half-day or full-day.")
    private @Nullable String agenda;

    @Option(
            names = "--host-labs",
            description = "Run each participant's lab here, and print one link for their browsers.")
    private boolean hostsLabs;

    @Mixin
    private final HostingOptions hosting = new HostingOptions();

    @Override
    void run() throws InterruptedException {
        if (hosting.isGiven() && !hostsLabs) {
            throw OptionValues.invalid(
                    "--seats, --class-port, --cert, --key, --public-url and --idle-after need --host-labs");
        }
        var plan = Optional.ofNullable(agenda).map(this::loadAgenda);
        var address = address();
        room().show().ifPresent(RoomServeCommand::refuseSecond);
        var roster = createRoster(plan);
        var closingNotice = hostsLabs
                ? "Closing the room, and deleting its labs with their keys."
                : "Closing the room. All labs keep running.";
        try (var _ = options.openLog("room");
                var _ = CtrlCHandler.interruptsThisThread(
                        HostingOptions.CLOSE_TIMEOUT, () -> announceEnd(closingNotice, roster));
                var _ = (Cleanup) agent()::removeIfEmpty;
                var server = open(address, roster);
                var _ = hostsLabs ? host(server, roster, plan) : null;
                var browser = new BrowserOpener(options.session())) {
            if (forget) {
                room().roster().delete();
            }
            announce(server, roster);
            if (!noOpen && browser.open(server.page())) {
                printErr("The page opens in your browser.");
            }
            server.runUntilIdle(this::printErr);
            announceEnd("No requests for an hour. " + closingNotice, roster);
        }
    }

    private void announceEnd(String notice, RoomRoster roster) {
        printErr(notice);
        if (!forget && !roster.rows().isEmpty()) {
            printErr("The results are deleted after 24 hours. To save them, run in this folder:");
            printErr("  labctl room show --csv >class.csv");
            printErr("  labctl room show --steps >steps.csv");
        }
    }

    private RoomRoster createRoster(Optional<AgendaPlan> plan) {
        var outlines = LessonPlans.plans(options.session());
        plan.stream()
                .flatMap(it -> it.entries().stream())
                .filter(AgendaPlan.Entry::isOwn)
                .flatMap(it -> it.lessons().stream())
                .filter(it -> !it.isIncident())
                .forEach(it -> outlines.put(it.name(), LessonPlans.outline(it)));
        var roster = new RoomRoster(
                forget ? RosterStore.none() : room().store(),
                outlines,
                LessonPlans.incidents(options.session()),
                InstantSource.system(),
                new SecureRandom());
        // The code outlives a restart, and so does the draw of a random incident.
        plan.ifPresent(it -> roster.setAgenda(it.toRows(roster.code().hashCode())));
        return roster;
    }

    private HostingOptions.HostedClass host(RoomServer server, RoomRoster roster, Optional<AgendaPlan> plan) {
        var hosted = hosting.open(
                options,
                Objects.requireNonNullElse(listen, options.session().host()),
                server.address(),
                roster.code(),
                plan.flatMap(AgendaPlan::pack));
        roster.setLink(hosted.server().link());
        return hosted;
    }

    /** The last step of closing, which Ctrl-C must wait for. */
    private interface Cleanup extends AutoCloseable {
        @Override
        void close();
    }

    private RoomAddress address() {
        if ("0.0.0.0".equals(listen)) {
            throw OptionValues.invalid("--listen 0.0.0.0: name one address" + addressHint());
        }
        var named = listen == null ? options.session().host() : listen;
        return RoomAddress.parse(port == null ? named : named + ":" + port);
    }

    private static String addressHint() {
        var own = RoomAddress.ofThisMachine();
        return own.isEmpty() ? "" : "; this machine has " + String.join(", ", own);
    }

    private static void refuseSecond(TrainerCommand.Shown open) {
        throw LabException.refused("a room is open here already, at %s: see `labctl room show`, or end it by Ctrl-C"
                .formatted(open.address()));
    }

    private RoomServer open(RoomAddress address, RoomRoster roster) {
        try {
            return RoomServer.open(address, roster, room(), time());
        } catch (IOException e) {
            throw new LabException(LabException.Kind.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
    }

    private void announce(RoomServer server, RoomRoster roster) {
        if (!hostsLabs) {
            print(invitation(server.address().toString(), roster.code()));
        }
        print("Your own page: " + server.page());
        if (hostsLabs) {
            printErr("Further machines run: labctl room host %s --code %s".formatted(server.address(), roster.code()));
        } else if (server.address().host().isLoopbackAddress()) {
            printErr("Only this machine can join. For others use --listen ADDRESS" + addressHint() + ".");
        } else {
            printErr("Traffic is not encrypted: anyone on this network can read names, lessons and");
            printErr("messages, and impersonate a seat. Open your page on this machine only.");
        }
        if (!roster.rows().isEmpty()) {
            printErr("The room remembers " + seats(roster.rows().size()) + "; --forget begins anew.");
        }
    }
}
