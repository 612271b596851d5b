package turtlelab.labctl.install;

import static turtlelab.labctl.install.Script.quoted;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.labctl.install.Verb.Option;

/**
 * A generator of the fish completion script, with one line per candidate.
 */
final class FishCompletion {

    private FishCompletion() {}

    static String script(Verb labctl) {
        var lines =
                labctl.all().stream()
                        .flatMap(FishCompletion::lines)
                        .map(it -> "complete -c labctl " + it + "\n")
                        .collect(Collectors.joining());
        return Script.read("labctl.fish").with("LINES", lines).text();
    }

    private static Stream<String> lines(Verb verb) {
        var at = when("__labctl_at", verb);
        var after = when("__labctl_after", verb);
        var below = verb.below().stream().map(it -> at + word(it));
        var options = verb.options().stream().map(it -> after + option(it));
        var nodes = Stream.of(after + "-a '(__labctl_nodes)'").filter(_ -> verb.named());
        return Stream.of(below, options, nodes).flatMap(it -> it);
    }

    private static String when(String function, Verb verb) {
        return "-n " + quoted((function + " " + verb.path()).strip()) + " ";
    }

    private static String word(Verb verb) {
        return "-a " + verb.words().getLast() + " -d " + quoted(verb.help());
    }

    private static String option(Option option) {
        var name = option.name();
        var form = name.startsWith("--") ? "-l " : name.length() == 2 ? "-s " : "-o ";
        var values =
                option.values().isEmpty()
                        ? " -r -F"
                        : " -x -a " + quoted(String.join(" ", option.values()));
        return form
                + name.replaceFirst("^--?", "")
                + (option.valued() ? values : "")
                + " -d "
                + quoted(option.help());
    }
}
