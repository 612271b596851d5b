package turtlelab.labctl.cli.room;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.teacher.TeacherCommand;

/** {@code labctl room reset}. */
@Command(
        name = "reset",
        header = "Ask one seat of your room to restart its lesson.",
        description = "That deletes its lab with all keys."
                + " It is done without asking only where the participant has allowed that.",
        footer = {"%nExample:", "  labctl room reset 3"})
final class RoomResetCommand extends BaseRoomCommand {
    @Parameters(paramLabel = "SEAT", description = "The seat's number, as `labctl room show` lists it.")
    private int seat;

    @Override
    void run() {
        var _ = send(new TeacherCommand.Reset(oneSeat("seat", seat)));
        print("Sent the reset to seat " + seat
                + ", which deletes its lab. The participant is asked, or has allowed it.");
    }
}
