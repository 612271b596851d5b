package turtlelab.labctl.install;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A node of the command tree used for shell completion.
 *
 * @param words the command's path, such as {@code dns serve}; empty for labctl itself
 * @param subcommands its subcommands
 * @param takesNodes whether it takes node names
 */
public record CommandTree(
        List<String> words, String help, List<Option> options, List<CommandTree> subcommands, boolean takesNodes) {

    /**
     * An option.
     *
     * @param takesValue whether it takes a value
     * @param values the allowed values; empty for any
     */
    public record Option(String name, String help, boolean takesValue, List<String> values) {}

    String path() {
        return String.join(" ", words);
    }

    /** This command and all its descendants. */
    List<CommandTree> all() {
        var all = new ArrayList<>(List.of(this));
        subcommands.forEach(command -> all.addAll(command.all()));
        return all;
    }

    /** Shortens a help text to the part before the first full stop or bracket. */
    public static String brief(String... help) {
        return Stream.of(help)
                .findFirst()
                .map(it -> it.replaceFirst("(?s)(\\.( |$)|[:;(\\[$%`]).*", "").strip())
                .orElse("");
    }
}
