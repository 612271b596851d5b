package turtlelab.labctl.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * A shell script template, loaded from a resource beside this class.
 */
record Script(String text) {

    static Script read(String name) {
        try (var in = requireNonNull(Script.class.getResourceAsStream(name))) {
            return new Script(new String(in.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
 * Replaces the placeholder line {@code @NAME@} with these lines.
 */
    Script with(String gap, String lines) {
        return new Script(text.replace("@" + gap + "@\n", lines));
    }

    /**
 * Quotes a word for the shell.
 */
    static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
