package turtlelab.labctl.cli.room;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.agenda.AgendaPlan;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.participant.RoomMembership;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.labctl.cli.support.OptionValues;

/** {@code labctl room host}. */
@Command(
        name = "host",
        header = "Host further seats on this machine, for a room that runs on another.",
        description = "Prints a link of its own. Its seats appear in that room."
                + " Ctrl-C deletes their labs with all keys, and keeps seats and progress.",
        footer = {"%nExample:", "  labctl room host 192.168.1.20 --code K7M-2QX --listen 192.168.1.21"})
final class RoomHostCommand extends BaseRoomCommand {
    @Mixin
    private final HostingOptions hosting = new HostingOptions();

    @Parameters(paramLabel = "ADDRESS", description = "The room, as `room serve` prints it.")
    private String address = "";

    @Option(names = "--code", required = true, paramLabel = "CODE", description = "The room's code.")
    private String code = "";

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "This machine's address; without it only this machine can open the link.")
    private @Nullable String listen;

    @Option(
            names = "--agenda",
            paramLabel = "FILE",
            description = "The room's agenda. It is needed only if it names a pack of lessons.")
    private @Nullable String agenda;

    @Override
    void run() throws InterruptedException {
        var room = RoomAddress.parse(address);
        if (!code.matches("[A-Za-z0-9-]{1,20}")) {
            throw OptionValues.invalid("--code: copy it from the room's screen");
        }
        var pack = Optional.ofNullable(agenda).map(this::loadAgenda).flatMap(AgendaPlan::pack);
        try (var _ = options.openLog("room");
                var _ = CtrlCHandler.interruptsThisThread(
                        HostingOptions.CLOSE_TIMEOUT, () -> printErr("Deleting the labs with their keys."));
                var _ = hosting.open(
                        options,
                        Objects.requireNonNullElse(listen, options.session().host()),
                        room,
                        code,
                        pack)) {
            time().pause(RoomMembership.LIFETIME);
        }
    }
}
