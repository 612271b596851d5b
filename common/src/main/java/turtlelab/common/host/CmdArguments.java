package turtlelab.common.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The arguments that {@code labctl.cmd} passes in a variable. On a command line, Java for Windows would expand their
 * wildcards and lose the characters that its code page lacks. They are split by the rules of Microsoft's C runtime. A
 * line that cmd or PowerShell has evidently changed is refused, so that no wrong value is stored.
 */
public final class CmdArguments {
    /** The only argument that the launcher gives to Java. */
    private static final String FLAG = "--arguments-from-cmd";

    private static final String ARGUMENTS = "TURTLE_ARGUMENTS";
    private static final String CMD_LINE = "TURTLE_CMD_LINE";

    /** The launcher appends this word. It is missing if cmd has taken a part of the line for another command. */
    private static final String END = " #end";

    /** How Windows starts cmd for a program, such as PowerShell, that runs a batch file. */
    private static final Pattern FROM_PROGRAM = Pattern.compile("(?is).*?\\s/c \"\"[^\"]*labctl\\.cmd\"(.*)\"");

    private CmdArguments() {}

    /**
     * Returns the arguments that the user has typed.
     *
     * @throws IllegalArgumentException with the reason, if they have not arrived intact
     */
    public static List<String> resolve(List<String> given, Map<String, String> environment) {
        if (!given.equals(List.of(FLAG))) {
            return given;
        }
        var received = environment.getOrDefault(ARGUMENTS, "").stripTrailing();
        if (!received.endsWith(END)) {
            throw changedByCmd();
        }
        var line = received.substring(0, received.length() - END.length()).strip();
        var original = FROM_PROGRAM.matcher(environment.getOrDefault(CMD_LINE, ""));
        if (original.matches() && !original.group(1).strip().equals(line)) {
            throw changedByCmd();
        }
        return split(line);
    }

    /** Whether a program other than cmd has started the launcher. */
    static boolean isCalledByProgram(Map<String, String> environment) {
        return FROM_PROGRAM.matcher(environment.getOrDefault(CMD_LINE, "")).matches();
    }

    private static IllegalArgumentException changedByCmd() {
        return new IllegalArgumentException("nothing was done, because cmd has changed an argument with & | < > ^ or %:"
                + " put it in double quotes, or use Git Bash; cmd can also read the value with < FILE");
    }

    static List<String> split(String line) {
        var words = new ArrayList<String>();
        int at = 0;
        while (at < line.length()) {
            if (endsWord(line, at)) {
                at++;
            } else {
                var word = new StringBuilder();
                at = readWord(line, at, word);
                words.add(word.toString());
            }
        }
        return words;
    }

    /** Reads the word that begins at this index, and returns the index after it. */
    private static int readWord(String line, int start, StringBuilder word) {
        boolean isQuoted = false;
        int at = start;
        while (at < line.length() && (isQuoted || !endsWord(line, at))) {
            if (line.charAt(at) == '\\') {
                at = readBackslashes(line, at, word);
            } else if (line.charAt(at) != '"') {
                word.append(line.charAt(at++));
            } else if (isQuoted && line.startsWith("\"\"", at)) {
                word.append('"');
                at += 2;
            } else {
                // Quotes around a whole word, or around the value after =, only group. Any other was meant as text.
                boolean groups = isQuoted ? endsWord(line, at + 1) : at == start || line.charAt(at - 1) == '=';
                if (!groups) {
                    throw lostQuote();
                }
                isQuoted = !isQuoted;
                at++;
            }
        }
        if (isQuoted) {
            throw lostQuote();
        }
        return at;
    }

    /** Backslashes are text, except before a quote: there a pair stands for one, and an odd one escapes the quote. */
    private static int readBackslashes(String line, int start, StringBuilder word) {
        int end = start;
        while (line.startsWith("\\", end)) {
            end++;
        }
        int count = end - start;
        boolean precedesQuote = line.startsWith("\"", end);
        word.repeat('\\', precedesQuote ? count / 2 : count);
        if (precedesQuote && count % 2 == 1) {
            word.append('"');
            return end + 1;
        }
        return end;
    }

    private static boolean endsWord(String line, int at) {
        return at == line.length() || line.charAt(at) == ' ' || line.charAt(at) == '\t';
    }

    private static IllegalArgumentException lostQuote() {
        return new IllegalArgumentException(
                "nothing was done, because Windows would drop a double quote from an argument:"
                        + " write it as \\\", or use Git Bash; cmd can also read the value with < FILE");
    }
}
