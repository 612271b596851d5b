package turtlelab.system.transcript;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A list of commands with their expected output. A line {@code $ COMMAND} is run; the following
 * lines must match its stdout and stderr literally, except for {@code {PATTERN}}s. A trailing
 * {@code [5]} is a non-zero exit code. Lines that begin with {@code #} are comments.
 */
record ShellTranscript(List<Exchange> exchanges) {

    private static final LinePlaceholders MASKS =
            new LinePlaceholders(Pattern.compile("\\{([^}]*)}"), mask -> mask.group(1));

    /** One command and its expected output. */
    record Exchange(String command, List<String> expected) {

        boolean matches(String output) {
            return Pattern.matches(pattern(), output);
        }

        private String pattern() {
            return expected.stream().map(Exchange::pattern).collect(Collectors.joining());
        }

        private static String pattern(String line) {
            return MASKS.patternOf(line) + "\n";
        }
    }

    static ShellTranscript of(String text) {
        var exchanges = new ArrayList<Exchange>();
        for (var part : text.replaceAll("(?m)^#.*\n", "").split("(?m)^\\$ ", -1)) {
            if (!part.isBlank()) {
                var lines = part.stripTrailing().lines().toList();
                exchanges.add(new Exchange(lines.getFirst(), lines.subList(1, lines.size())));
            }
        }
        return new ShellTranscript(List.copyOf(exchanges));
    }
}
