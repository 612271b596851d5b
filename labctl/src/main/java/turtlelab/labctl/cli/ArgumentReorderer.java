package turtlelab.labctl.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;

/**
 * A preprocessor that allows lab options before the command: {@code labctl --lab FILE status}
 * becomes {@code labctl status --lab FILE}. It also maps {@code --version} to its command.
 */
final class ArgumentReorderer {

    private static final Set<String> VERSION = Set.of("--version", "-version", "-V", "-v");
    static final Set<String> LAB_OPTIONS = Set.of("--lab", "--driver", "--engine");

    private ArgumentReorderer() {}

    /**
     * The arguments in the order that the commands expect.
     *
     * @param labctl the root command
     */
    static String[] reorder(CommandLine labctl, String... given) {
        if (given.length == 1 && VERSION.contains(given[0])) {
            return new String[] {VersionCommand.NAME};
        }
        var args = new ArrayList<>(Arrays.asList(given));
        var options = extractOptions(args);
        if (args.isEmpty() || options.isEmpty()) {
            return given;
        }
        args.addAll(commandLength(labctl, args), options);
        return args.toArray(String[]::new);
    }

    private static List<String> extractOptions(List<String> args) {
        var options = new ArrayList<String>();
        while (!args.isEmpty() && LAB_OPTIONS.contains(args.getFirst().replaceFirst("=.*", ""))) {
            boolean hasValue = args.getFirst().contains("=");
            options.add(args.removeFirst());
            if (!hasValue && !args.isEmpty()) {
                options.add(args.removeFirst());
            }
        }
        return options;
    }

    /** The number of arguments that name the command: two for {@code dns-cluster create}. */
    private static int commandLength(CommandLine labctl, List<String> args) {
        var known = labctl.getSubcommands();
        int length = 0;
        while (length < args.size()) {
            var command = known.get(args.get(length));
            if (command == null) {
                break;
            }
            known = command.getSubcommands();
            length++;
        }
        return length;
    }
}
