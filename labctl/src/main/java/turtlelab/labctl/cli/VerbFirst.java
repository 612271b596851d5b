package turtlelab.labctl.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;

/**
 * A preprocessor that allows lab options before the command: {@code labctl --lab FILE status} becomes {@code labctl status --lab FILE}. It also maps {@code --version} to its command.
 */
final class VerbFirst {

    private static final Set<String> VERSION = Set.of("--version", "-version", "-V", "-v");
    static final Set<String> OF_THE_LAB = Set.of("--lab", "--driver", "--engine");

    private VerbFirst() {}

    /**
 * The arguments in the order that the commands expect.
 * @param labctl the root command
 */
    static String[] of(CommandLine labctl, String... given) {
        if (given.length == 1 && VERSION.contains(given[0])) {
            return new String[] {VersionCommand.NAME};
        }
        var words = new ArrayList<>(Arrays.asList(given));
        var options = cutOptions(words);
        if (words.isEmpty() || options.isEmpty()) {
            return given;
        }
        words.addAll(verb(labctl, words), options);
        return words.toArray(String[]::new);
    }

    private static List<String> cutOptions(List<String> words) {
        var options = new ArrayList<String>();
        while (!words.isEmpty() && OF_THE_LAB.contains(words.getFirst().replaceFirst("=.*", ""))) {
            boolean isWhole = words.getFirst().contains("=");
            options.add(words.removeFirst());
            if (!isWhole && !words.isEmpty()) {
                options.add(words.removeFirst());
            }
        }
        return options;
    }

    /**
 * The number of arguments that name the command: two for {@code dns-cluster create}.
 */
    private static int verb(CommandLine labctl, List<String> words) {
        var known = labctl.getSubcommands();
        int length = 0;
        while (length < words.size()) {
            var verb = known.get(words.get(length));
            if (verb == null) {
                break;
            }
            known = verb.getSubcommands();
            length++;
        }
        return length;
    }
}
