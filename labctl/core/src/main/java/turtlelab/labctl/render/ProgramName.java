package turtlelab.labctl.render;

import java.io.PrintStream;
import java.util.Collection;
import java.util.function.Supplier;
import java.util.regex.Matcher;

/**
 * The name by which labctl was invoked: {@code labctl} if it is on the PATH, else the typed path.
 * Messages use {@code labctl}; on output, suggested commands get the name that works here.
 *
 * @param called the name, quoted if a shell needs it
 * @param commands the subcommands that mark a preceding labctl as a suggested command; listed only
 *     when a text may have one, since that takes a noticeable part of a short command
 */
public record ProgramName(String called, Supplier<? extends Collection<String>> commands) {

    private static final String PLAIN = "labctl";

    /**
     * Creates the name to use in suggested commands.
     *
     * @param typed how the launcher was invoked
     */
    public static ProgramName of(String typed, Supplier<? extends Collection<String>> commands) {
        return new ProgramName(shellQuoted(typed), commands);
    }

    /** Quotes the path; falls back to the plain name if a shell or JSON would need escapes. */
    private static String shellQuoted(String typed) {
        if (typed.matches("[\\w./~+@:,-]+")) {
            return typed;
        }
        return typed.matches("[^'\"\\\\\\p{Cntrl}]+") ? "'" + typed + "'" : PLAIN;
    }

    /** The text with this name in its hints. */
    public String applyTo(String text) {
        if (!text.contains(PLAIN)) {
            return text;
        }
        var usage = "(?<=Usage: |Usage: \033\\[1m)labctl";
        // At the start of a line, labctl is the prefix of a message.
        var command = "(?<![\\w./~\n-])(?<!^)labctl(?= (?:--|(?:%s)\\b))";
        var hint = usage + "|" + command.formatted(String.join("|", commands.get()));
        return text.replaceAll(hint, Matcher.quoteReplacement(called));
    }

    /** The number of columns that this name adds to a line with a hint. */
    public int extraWidth() {
        return called.length() - PLAIN.length();
    }

    /** Wraps the stream so that printed hints use this name. Raw bytes are not changed. */
    public PrintStream wrap(PrintStream stream) {
        return called.equals(PLAIN) ? stream : new RenamingStream(stream);
    }

    private final class RenamingStream extends PrintStream {

        RenamingStream(PrintStream stream) {
            super(stream, true, stream.charset());
        }

        @Override
        public void print(String text) {
            super.print(applyTo(text));
        }

        @Override
        public void print(Object text) {
            print(String.valueOf(text));
        }
    }
}
