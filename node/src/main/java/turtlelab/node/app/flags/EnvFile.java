package turtlelab.node.app.flags;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.join.base.EnvLines;
import turtlelab.join.base.EnvLines.Assignment;
import turtlelab.join.base.SavedText;

/**
 * A reader for the node's settings file of {@code KEY="value"} lines. A later line wins.
 */
final class EnvFile {

    private EnvFile() {}

    /**
     * Reads a file.
     *
     * @throws ConfigFailure when it cannot be read or a value is malformed; names the line
     */
    static List<Assignment> read(Path file, Consumer<String> warnings) throws ConfigFailure {
        try {
            return EnvLines.of(
                    SavedText.read(file),
                    line ->
                            warnings.accept(
                                    file
                                            + ":"
                                            + line
                                            + ": ignored: not of the form KEY=\"value\""));
        } catch (SavedText.Unreadable e) {
            throw ConfigFailure.refused(String.valueOf(e.getMessage()));
        } catch (EnvLines.Odd e) {
            throw ConfigFailure.refused(
                    "%s:%d: %s: %s".formatted(file, e.line(), e.getMessage(), Quoted.of(e.key())));
        }
    }
}
