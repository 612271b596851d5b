package turtlelab.labctl.cli.room;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.roster.RosterRow;
import turtlelab.classroom.room.trainer.TrainerCommand;
import turtlelab.labctl.cli.support.OptionValues;

/** {@code labctl room dismiss}. */
@Command(
        name = "dismiss",
        header = "Dismiss seats of your room, and delete those that it hosts.",
        description = "A hosted seat is deleted for good, with its lab, its keys and its progress."
                + " A participant on their own machine only stops sharing, and keeps the lab."
                + " All rows are kept for the CSV.",
        footer = {"%nExamples:", "  labctl room dismiss 3", "  labctl room dismiss --all"})
final class RoomDismissCommand extends BaseRoomCommand {
    @Parameters(arity = "0..1", paramLabel = "SEAT", description = "The seat's number, as `labctl room show` lists it.")
    private @Nullable Integer seat;

    @Option(names = "--all", description = "Dismiss all seats, at the end of the class.")
    private boolean all;

    @Option(names = "--reason", paramLabel = "TEXT", description = "The reason shown to the participants.")
    private String reason = "";

    @Override
    void run() {
        if (all == (seat != null)) {
            throw OptionValues.invalid("name one seat, or pass --all");
        }
        int target = seat == null ? RoomRoster.EVERYBODY : oneSeat("seat", seat);
        long hosted = room().show().orElseThrow(this::closed).seats().stream()
                .filter(it -> (all || it.seat() == target) && it.state() != RosterRow.State.LEFT)
                .filter(it -> !it.details().view().isEmpty())
                .count();
        print("Dismissed "
                + seats(send(new TrainerCommand.Dismiss(target, reason)).seats()) + ".");
        if (hosted > 0) {
            print("Deleting the hosted lab, keys and progress of " + seats((int) hosted) + ".");
        }
    }
}
