package turtlelab.labctl.cli.room;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.message.SeatMessage;

/** {@code labctl room leave}. */
@Command(
        name = "leave",
        header = "Give up your seat, and stop sharing.",
        description = "Also works when the room is gone. Your lab and lesson are not affected.",
        footer = {"%nExample:", "  labctl room leave"})
final class RoomLeaveCommand extends BaseRoomCommand {
    @Parameters(arity = "0..*", paramLabel = "REASON", description = "A reason, which the trainer sees.")
    private List<String> reason = List.of();

    @Override
    void run() throws InterruptedException {
        var leave = new SeatMessage.Leave(String.join(" ", reason));
        var membership = agent().seat().membership();
        agent().removeSeat();
        if (membership.isEmpty()) {
            printErr("You have not joined a room: nothing to leave.");
            return;
        }
        if (!membership.get().leave(leave, time())) {
            printErr("The room could not be notified; it shows your seat as away.");
        }
        print("You have left the room, and share nothing.");
    }
}
