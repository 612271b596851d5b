package turtlelab.classroom.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.render.SizeFormat;

/** The command box's ls, cat, rm and redirections. The allow list has checked every path that arrives here. */
final class ScratchFiles {
    static final int MAX_BYTES = 16 << 20;

    private ScratchFiles() {}

    static void list(Path path, PrintStream out) throws IOException {
        requireExisting(path);
        try (var files = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
            for (var file : files.sorted().toList()) {
                var name = String.valueOf(file.getFileName());
                if (!name.startsWith(".")) {
                    out.println(Files.isDirectory(file) ? name + "/" : name + "  " + SizeFormat.of(Files.size(file)));
                }
            }
        }
    }

    static String read(Path file) throws IOException {
        requireExisting(file);
        if (Files.size(file) > MAX_BYTES) {
            throw new RefusedLineException(file + " is too large to show");
        }
        return requireText(new String(Files.readAllBytes(file), UTF_8), file.toString());
    }

    static void write(Path file, String text, boolean appends) throws IOException {
        Files.writeString(
                file,
                requireText(text, "the output"),
                StandardOpenOption.CREATE,
                appends ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING);
    }

    /** Binary output would be damaged on its way, and could be made to look like a snapshot. */
    private static String requireText(String content, String what) {
        if (content.indexOf('\0') >= 0) {
            throw new RefusedLineException(what + " is not text");
        }
        return content;
    }

    static void remove(ParsedCommand command) throws IOException {
        for (var name : command.operands()) {
            var path = Path.of(name);
            if (Files.isDirectory(path) && !command.flags().containsKey("r")) {
                throw new RefusedLineException(name + " is a folder: use rm -r");
            }
            if (!command.flags().containsKey("f")) {
                requireExisting(path);
            }
            FileTree.remove(path);
        }
    }

    private static void requireExisting(Path path) {
        if (Files.notExists(path)) {
            throw LabException.invalid("there is no %s: `ls` lists your files".formatted(path));
        }
    }
}
