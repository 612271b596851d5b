package turtlelab.labctl.install;

import static turtlelab.labctl.install.Script.quoted;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.labctl.install.Verb.Option;

/**
 * A generator of the bash and zsh completion scripts, which share one table of candidates.
 */
final class PosixCompletion {

    private PosixCompletion() {}

    static String bash(Verb labctl) {
        return Script.read("labctl.bash").with("SHARED", shared(labctl)).text();
    }

    static String zsh(Verb labctl) {
        return Script.read("labctl.zsh").with("SHARED", shared(labctl)).text();
    }

    private static String shared(Verb labctl) {
        var cases = labctl.all().stream().flatMap(PosixCompletion::cases);
        return Script.read("shared.sh").with("CASES", cases.collect(Collectors.joining())).text()
                + "\n";
    }

    /**
 * One case for the command, and one for each of its options that takes a value.
 */
    private static Stream<String> cases(Verb verb) {
        var key = verb.words().isEmpty() ? "" : " " + verb.path();
        var below = verb.below().stream().map(it -> it.words().getLast() + ":" + it.help());
        var options = verb.options().stream().map(it -> it.name() + ":" + it.help());
        var own = branch(key, Stream.concat(below, options), verb.named());
        return Stream.concat(
                Stream.of(own),
                verb.options().stream()
                        .filter(Option::valued)
                        .map(it -> branch(key + " " + it.name(), it.values().stream(), false)));
    }

    private static String branch(String key, Stream<String> lines, boolean named) {
        var words = lines.map(Script::quoted).collect(Collectors.joining(" \\\n                "));
        var print = words.isEmpty() ? "" : "\n            printf '%s\\n' " + words;
        return "        %s)%s%s ;;\n"
                .formatted(quoted(key), print, named ? "\n            _labctl_nodes" : "");
    }
}
