package turtlelab.labctl.cli.room;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.OptionValues;

/** {@code labctl room help}. */
@Command(
        name = "help",
        header = "Raise your hand, with a question if you like.",
        description = "Your hand goes down when the trainer answers you.",
        footer = {
            "%nExamples:",
            "  labctl room help",
            "  labctl room help 'Why does nobody lead?'",
            "  labctl room help --lower"
        })
final class RoomHelpCommand extends BaseRoomCommand {
    @Parameters(arity = "0..*", paramLabel = "QUESTION", description = "Your question, of at most 200 characters.")
    private List<String> question = List.of();

    @Option(names = "--lower", description = "Take your hand down.")
    private boolean lower;

    static LabException inNoRoom() {
        return OptionValues.invalid("you have not joined a room: "
                + "`labctl room join ADDRESS --code CODE` joins one,"
                + " and `labctl room --help` explains it");
    }

    @Override
    void run() throws InterruptedException {
        var help = new SeatMessage.Help(!lower, lower ? "" : String.join(" ", question));
        agent().ensureRunning();
        var membership = agent().seat().membership().orElseThrow(RoomHelpCommand::inNoRoom);
        try {
            membership.client().sendWithRetry(help, time());
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "the room does not answer (%s): call the trainer, or try again later"
                            .formatted(IoErrors.describe(e)),
                    e);
        }
        print(lower ? "Your hand is down." : "Your hand is up. `labctl room` shows the answer.");
        if (!lower && question.isEmpty()) {
            print("For the commands of a room, lower it with --lower, and see `labctl help room`.");
        }
    }
}
