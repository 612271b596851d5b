package turtlelab.labctl.cli.room;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.agenda.KitWriter;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.SizeFormat;

/** {@code labctl room kit}. */
@Command(
        name = "kit",
        header = "Write one archive with all that an agenda needs without a network.",
        description = "It holds labctl, turtled, Java,"
                + " the agenda with its handout, and this machine's copies of the real programs that its lessons need."
                + " It runs on Linux on this kind of CPU.",
        footer = {"%nExample:", "  labctl room kit full-day turtle-lab.tar.gz"})
final class RoomKitCommand extends BaseRoomCommand {
    @Parameters(index = "0", paramLabel = "AGENDA", description = "A file, half-day or full-day.")
    private String agenda = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The archive: NAME.tar.gz.")
    private String file = "";

    @Override
    void run() {
        var archive = options.session().folder().resolve(file);
        if (!file.endsWith(".tar.gz") || !Files.isDirectory(archive.resolveSibling(""))) {
            throw OptionValues.invalid(file + ": name a file NAME.tar.gz in an existing folder");
        }
        try {
            new KitWriter(loadAgenda(agenda), options.session().context().programLocator(), this::printErr)
                    .write(archive);
            print("%s (%s)".formatted(archive, SizeFormat.of(Files.size(archive))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
