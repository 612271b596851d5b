package turtlelab.labctl.cli.room;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.agenda.HandoutWriter;
import turtlelab.common.text.AtomicFile;

/** {@code labctl room handout}. */
@Command(
        name = "handout",
        header = "Write an agenda's lessons as a handout, and as a trainer's copy with answers.",
        description = "Writes handout.html and trainer.html. Print them from a browser.",
        footer = {"%nExample:", "  labctl room handout half-day material"})
final class RoomHandoutCommand extends BaseRoomCommand {
    @Parameters(index = "0", paramLabel = "AGENDA", description = "A file, half-day or full-day.")
    private String agenda = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FOLDER", description = "Where to write (default: here).")
    private String folder = ".";

    @Override
    void run() {
        var plan = loadAgenda(agenda);
        var target = options.session().folder().resolve(folder).normalize();
        try {
            Files.createDirectories(target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (boolean hasAnswers : List.of(false, true)) {
            var file = target.resolve(hasAnswers ? "trainer.html" : "handout.html");
            AtomicFile.write(file, new HandoutWriter(plan, hasAnswers).render());
            print(file.toString());
        }
    }
}
