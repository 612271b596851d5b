package turtlelab.labctl.cli.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import turtlelab.common.host.HostTerminal;
import turtlelab.labctl.provider.CliSession;

/** A question on stderr that the user answers with yes or no. */
public record Confirmation(CliSession session) {

    /** Whether a person can answer. Input from a pipe or a file is the command's data, and no answer. */
    public boolean isPossible() {
        return session.streams().areInheritable()
                ? HostTerminal.isTerminal(HostTerminal.STDIN) && HostTerminal.isTerminal(HostTerminal.STDERR)
                : session.terminal().live();
    }

    /** Prints the warning, and returns whether the user wants to continue. It reads no further than the answer. */
    public boolean ask(String warning) {
        var streams = session.streams();
        streams.err().print(warning + " Continue? [y/N] ");
        streams.err().flush();
        var answer = new StringBuilder();
        try {
            for (int next = streams.in().read();
                    next >= 0 && next != '\n';
                    next = streams.in().read()) {
                answer.append((char) next);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return answer.toString().matches("(?i)\\s*y(es)?\\s*");
    }
}
