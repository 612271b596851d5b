package turtlelab.labctl.cli.room;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.room.message.Message;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Reason;
import turtlelab.labctl.cli.open.Given;

/** {@code labctl room help}. */
@Command(
        name = "help",
        header = "Raise your hand, with a question if you like.",
        description = "It goes down when the teacher answers you.",
        footer = {
            "%nExamples:",
            "  labctl room help",
            "  labctl room help 'Why does nobody lead?'",
            "  labctl room help --lower"
        })
final class RoomHelpCommand extends RoomVerb {
    @Parameters(arity = "0..*", paramLabel = "QUESTION", description = "200 characters at most.")
    private List<String> question = List.of();

    @Option(names = "--lower", description = "Take your hand down.")
    private boolean lower;

    static LabFailure inNoRoom() {
        return Given.wrong(
                "you are in no room: `labctl room join ADDRESS` joins one, and"
                        + " `labctl room --help` explains it");
    }

    @Override
    void run() throws InterruptedException {
        var help = new Message.Help(!lower, lower ? "" : String.join(" ", question));
        messenger().wake();
        var membership = messenger().seat().membership().orElseThrow(RoomHelpCommand::inNoRoom);
        try {
            membership.line().insist(help, time());
        } catch (IOException e) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "the room does not answer (%s): call the teacher, or try again later"
                            .formatted(Reason.of(e)),
                    e);
        }
        print(lower ? "Your hand is down." : "Your hand is up. `labctl room` shows the answer.");
    }
}
