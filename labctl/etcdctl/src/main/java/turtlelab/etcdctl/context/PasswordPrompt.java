package turtlelab.etcdctl.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import turtlelab.common.base.StdStreams;

/** A prompt for secrets that must not appear on the command line. */
public record PasswordPrompt(StdStreams streams) {

    /** Reads one line, without echo on a terminal; empty at the end of input. */
    @SuppressWarnings({"ReferenceEquality", "SystemConsoleNull"}) // tests pass their own streams
    public String secret(String prompt) {
        var console = System.console();
        if (streams.in() == System.in && console != null && console.isTerminal()) {
            var typed = console.readPassword("%s", prompt);
            return typed == null ? "" : new String(typed);
        }
        streams.out().print(prompt);
        streams.out().flush();
        var line = line();
        streams.out().println();
        return line;
    }

    /** Reads no more than the line: what follows may be the value of a key. */
    public String line() {
        var line = new ByteArrayOutputStream();
        try {
            for (int next = streams.in().read(); next >= 0 && next != '\n'; ) {
                line.write(next);
                next = streams.in().read();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line.toString(UTF_8);
    }
}
