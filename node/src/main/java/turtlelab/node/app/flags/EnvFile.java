package turtlelab.node.app.flags;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.common.base.DecodedText;
import turtlelab.common.base.EnvFileParser;
import turtlelab.common.base.EnvFileParser.Assignment;
import turtlelab.common.text.GoText;

/** A reader for the node's settings file of {@code KEY="value"} lines. A later line wins. */
final class EnvFile {

    private EnvFile() {}

    /**
     * Reads a file.
     *
     * @throws ConfigException when it cannot be read or a value is malformed; names the line
     */
    static List<Assignment> read(Path file, Consumer<String> warnings) throws ConfigException {
        try {
            return EnvFileParser.parse(
                    DecodedText.read(file),
                    line -> warnings.accept(file + ":" + line + ": ignored: not of the form KEY=\"value\""));
        } catch (DecodedText.UnreadableException e) {
            throw ConfigException.refused(String.valueOf(e.getMessage()));
        } catch (EnvFileParser.SyntaxException e) {
            throw ConfigException.refused(
                    "%s:%d: %s: %s".formatted(file, e.line(), e.getMessage(), GoText.quoted(e.key())));
        }
    }
}
