package turtlelab.labctl.cli.room;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.trainer.TrainerCommand;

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

    @Option(names = "--step", description = "Restart only the step that the participant is in.")
    private boolean onlyStep;

    @Override
    void run() {
        int number = oneSeat("seat", seat);
        var _ = send(onlyStep ? new TrainerCommand.Retry(number) : new TrainerCommand.Reset(number));
        print("Sent the reset to seat " + seat
                + ", which deletes its lab. The participant is asked, or has allowed it.");
    }
}
