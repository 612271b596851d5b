package turtlelab.labctl.cli.room;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.trainer.TrainerCommand;

/** {@code labctl room say}. */
@Command(
        name = "say",
        header = "Send a message to all seats of your room, or to one.",
        description = "Participants see it above their lesson, and at their next `labctl lesson`."
                + " A message to one seat lowers its hand.",
        footer = {
            "%nExamples:",
            "  labctl room say 'Break until eleven.'",
            "  labctl room say --to 3 'Count the voters.'"
        })
final class RoomSayCommand extends BaseRoomCommand {
    @Parameters(arity = "1..*", paramLabel = "TEXT", description = "The message, of at most 500 characters.")
    private List<String> text = List.of();

    @Option(names = "--to", paramLabel = "SEAT", description = "The seat's number, as `labctl room show` lists it.")
    private @Nullable Integer to;

    @Override
    void run() {
        int seat = to == null ? RoomRoster.EVERYBODY : oneSeat("--to", to);
        var done = send(new TrainerCommand.Say(seat, String.join(" ", text)));
        print("Sent to " + (to == null ? seats(done.seats()) : "seat " + to) + ".");
    }
}
