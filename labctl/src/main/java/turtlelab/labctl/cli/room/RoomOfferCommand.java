package turtlelab.labctl.cli.room;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.trainer.TrainerCommand;

/** {@code labctl room offer}. */
@Command(
        name = "offer",
        header = "Offer one lesson or incident to all seats of your room.",
        description = "Each participant accepts it with a button in the view,"
                + " or by running the command that is shown."
                + " Participants who join later get the latest offer too.",
        footer = {
            "%nExamples:",
            "  labctl room offer lesson first-cluster",
            "  labctl room offer lesson backup --engine etcd",
            "  labctl room offer incident molasses"
        })
final class RoomOfferCommand extends BaseRoomCommand {
    @Parameters(index = "0", paramLabel = "KIND", description = "lesson or incident.")
    private String kind = "";

    @Parameters(
            index = "1",
            paramLabel = "NAME",
            description = "A name from `labctl lesson list` or `labctl incident list`.")
    private String name = "";

    @Override
    void run() {
        var done = send(new TrainerCommand.Offer(
                kind,
                name,
                options.requestedEngine()
                        .map(_ -> options.engineChoice().toString())
                        .orElse("")));
        print("Offered %s to %s.".formatted(name, seats(done.seats())));
    }
}
