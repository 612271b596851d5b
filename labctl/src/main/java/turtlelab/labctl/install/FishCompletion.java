package turtlelab.labctl.install;

import static turtlelab.labctl.install.ScriptTemplate.quoted;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.labctl.install.CommandTree.Option;

/** A generator of the fish completion script, with one line per candidate. */
final class FishCompletion {

    private FishCompletion() {}

    static String script(CommandTree labctl) {
        var lines = labctl.all().stream()
                .flatMap(FishCompletion::lines)
                .map(it -> "complete -c labctl " + it + "\n")
                .collect(Collectors.joining());
        return ScriptTemplate.read("labctl.fish").with("LINES", lines).text();
    }

    private static Stream<String> lines(CommandTree command) {
        var at = when("__labctl_at", command);
        var after = when("__labctl_after", command);
        var subcommands = command.subcommands().stream().map(it -> at + subcommand(it));
        var options = command.options().stream().map(it -> after + option(it));
        Stream<String> nodes = command.takesNodes() ? Stream.of(after + "-a '(__labctl_nodes)'") : Stream.empty();
        return Stream.of(subcommands, options, nodes).flatMap(it -> it);
    }

    private static String when(String function, CommandTree command) {
        return "-n " + quoted((function + " " + command.path()).strip()) + " ";
    }

    private static String subcommand(CommandTree command) {
        return "-a " + command.words().getLast() + " -d " + quoted(command.help());
    }

    private static String option(Option option) {
        var name = option.name();
        var form = name.startsWith("--") ? "-l " : name.length() == 2 ? "-s " : "-o ";
        var values = option.values().isEmpty() ? " -r -F" : " -x -a " + quoted(String.join(" ", option.values()));
        return form
                + name.replaceFirst("^--?", "")
                + (option.takesValue() ? values : "")
                + " -d "
                + quoted(option.help());
    }
}
