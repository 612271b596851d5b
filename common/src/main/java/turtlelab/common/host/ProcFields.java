package turtlelab.common.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** A parser of {@code /proc} files whose lines are a label and a number. */
public final class ProcFields {

    private ProcFields() {}

    /** The first number after this label; empty if there is none. */
    public static OptionalLong number(Path file, String label) {
        try (var lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(label))
                    .map(line -> line.substring(label.length()).strip().split("\\s+", -1)[0])
                    .filter(word -> word.matches("[0-9]{1,18}"))
                    .mapToLong(Long::parseLong)
                    .findFirst();
        } catch (IOException _) { // not Linux
            return OptionalLong.empty();
        }
    }
}
