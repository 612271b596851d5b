package turtlelab.labctl.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;

/** A shell script template, loaded from a resource beside this class. */
record ScriptTemplate(String text) {

    static ScriptTemplate read(String name) {
        try (var in = requireNonNull(ScriptTemplate.class.getResourceAsStream(name))) {
            return new ScriptTemplate(new String(in.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the placeholder line {@code @NAME@} with these lines. */
    ScriptTemplate with(String placeholder, String lines) {
        return new ScriptTemplate(text.replace("@" + placeholder + "@\n", lines));
    }

    /** Quotes a word for the shell. */
    static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
