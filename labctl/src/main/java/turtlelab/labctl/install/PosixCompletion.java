package turtlelab.labctl.install;

import static turtlelab.labctl.install.ScriptTemplate.quoted;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.labctl.install.CommandTree.Option;

/** A generator of the bash and zsh completion scripts, which share one table of candidates. */
final class PosixCompletion {

    private PosixCompletion() {}

    static String bash(CommandTree labctl) {
        return ScriptTemplate.read("labctl.bash").with("SHARED", shared(labctl)).text();
    }

    static String zsh(CommandTree labctl) {
        return ScriptTemplate.read("labctl.zsh").with("SHARED", shared(labctl)).text();
    }

    private static String shared(CommandTree labctl) {
        var cases = labctl.all().stream().flatMap(PosixCompletion::cases);
        return ScriptTemplate.read("shared.sh")
                        .with("CASES", cases.collect(Collectors.joining()))
                        .text()
                + "\n";
    }

    /** One case for the command, and one for each of its options that takes a value. */
    private static Stream<String> cases(CommandTree command) {
        var key = command.words().isEmpty() ? "" : " " + command.path();
        var subcommands = command.subcommands().stream().map(it -> it.words().getLast() + ":" + it.help());
        var options = command.options().stream().map(it -> it.name() + ":" + it.help());
        var own = branch(key, Stream.concat(subcommands, options), command.takesNodes());
        return Stream.concat(
                Stream.of(own),
                command.options().stream()
                        .filter(Option::takesValue)
                        .map(it -> branch(key + " " + it.name(), it.values().stream(), false)));
    }

    private static String branch(String key, Stream<String> lines, boolean takesNodes) {
        var words = lines.map(ScriptTemplate::quoted).collect(Collectors.joining(" \\\n                "));
        var print = words.isEmpty() ? "" : "\n            printf '%s\\n' " + words;
        return "        %s)%s%s ;;\n".formatted(quoted(key), print, takesNodes ? "\n            _labctl_nodes" : "");
    }
}
