package turtlelab.labctl.cli.room;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.teacher.TeacherCommand;
import turtlelab.labctl.cli.support.OptionValues;

/** {@code labctl room dismiss}. */
@Command(
        name = "dismiss",
        header = "Dismiss one seat of your room, or all of them.",
        description = "They stop sharing, and their labs keep running. Their rows are kept for the CSV.",
        footer = {"%nExamples:", "  labctl room dismiss 3", "  labctl room dismiss --all"})
final class RoomDismissCommand extends BaseRoomCommand {
    @Parameters(arity = "0..1", paramLabel = "SEAT", description = "Its number in `room show`.")
    private @Nullable Integer seat;

    @Option(names = "--all", description = "Everybody: the class is over.")
    private boolean all;

    @Option(names = "--reason", paramLabel = "TEXT", description = "The reason shown to the learners.")
    private String reason = "";

    @Override
    void run() {
        if (all == (seat != null)) {
            throw OptionValues.invalid("name one seat, or pass --all");
        }
        int target = seat == null ? RoomRoster.EVERYBODY : oneSeat("seat", seat);
        print("Dismissed "
                + seats(send(new TeacherCommand.Dismiss(target, reason)).seats()) + ".");
    }
}
