package turtlelab.labctl.cli.room;

import java.time.InstantSource;
import picocli.CommandLine.Command;
import turtlelab.classroom.room.participant.SeatSession;

/** {@code labctl room attend}: what the {@link RoomAgent} runs. */
@Command(
        name = RoomAttendCommand.NAME,
        hidden = true,
        header = "Keep the seat up to date; `room join` runs this in the background.",
        footer = {"%nExample:", "  labctl room attend"})
final class RoomAttendCommand extends BaseRoomCommand {
    static final String NAME = "attend";

    @Override
    void run() throws InterruptedException {
        var seat = agent().seat();
        var membership = seat.membership().orElseThrow(RoomHelpCommand::inNoRoom);
        var participant = new LessonParticipant(options.workspace());
        var end =
                new SeatSession(seat, participant, time(), InstantSource.system()).run(membership, membership.client());
        if (end.isPresent()) {
            participant.show("You share nothing any more: " + end.get() + ".");
            agent().removeSeat();
        }
    }
}
