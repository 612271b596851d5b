package turtlelab.system.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.classroom.command.CommandSyntaxException;
import turtlelab.etcdctl.EtcdctlLine;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.labctl.cli.PicocliSyntax;

/** The check that the commands which a text suggests, between backticks, are ones that labctl accepts. */
final class SuggestedCommands {

    private static final Pattern SUGGESTION = Pattern.compile("`labctl\\s([^`]+)`");
    private static final Map<String, String> PLACEHOLDERS = Map.of("N", "1", "COMMAND", "status", "DURATION", "1s");

    private SuggestedCommands() {}

    /** A line for each suggestion that does not parse. */
    static List<String> findInvalid(String text) {
        var problems = new ArrayList<String>();
        for (var match : SUGGESTION.matcher(text).results().toList()) {
            var words = Stream.of(match.group(1).strip().split("\\s+", -1))
                    .filter(it -> !it.equals("--debug"))
                    .map(it -> PLACEHOLDERS.getOrDefault(it, it))
                    .toList();
            findError(words).ifPresent(it -> problems.add("suggests %s: %s".formatted(match.group(), it)));
        }
        return problems;
    }

    private static Optional<String> findError(List<String> words) {
        try {
            if (words.getFirst().equals("ctl")) {
                EtcdctlLine.parse(words.subList(1, words.size()), Map.of());
            } else if (words.getFirst().equals("help")) {
                var command = String.join(" ", words.subList(1, words.size()));
                return Optional.of(CommandLines.helpOf(command)).filter(it -> !it.contains("Usage: "));
            } else if (!CommandLines.commands().contains(String.join(" ", words))) { // a name alone needs no operands
                new PicocliSyntax().parse(words);
            }
            return Optional.empty();
        } catch (CommandSyntaxException | GoFlagException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
