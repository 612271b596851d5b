package turtlelab.labctl.cli.room;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.trainer.TrainerCommand;

/** {@code labctl room next}. */
@Command(
        name = "next",
        header = "Offer the next item of your room's agenda, and show the agenda.",
        footer = {"%nExamples:", "  labctl room next", "  labctl room next 3"})
final class RoomNextCommand extends BaseRoomCommand {
    @Parameters(arity = "0..1", paramLabel = "N", description = "Offer this item instead.")
    private @Nullable Integer item;

    @Override
    void run() {
        var done = send(new TrainerCommand.Next(item == null ? 0 : oneSeat("item", item)));
        var agenda = room().show().orElseThrow(this::closed).agenda();
        for (int i = 0; i < agenda.size(); i++) {
            var row = agenda.get(i);
            print("%s %2d  %5s  %s %s"
                    .formatted(
                            row.current() ? ">" : " ",
                            i + 1,
                            row.time(),
                            row.offer().kind(),
                            row.offer().name()));
        }
        print("Offered to " + seats(done.seats()) + ".");
    }
}
