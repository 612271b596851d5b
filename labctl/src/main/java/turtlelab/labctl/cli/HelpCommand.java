package turtlelab.labctl.cli;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl help}. */
@Command(
        name = HelpCommand.NAME,
        header = "Show the everyday commands, or the help of one command.",
        helpCommand = true,
        footer = {"%nExamples:", "  labctl help", "  labctl help --all", "  labctl help fault add"})
final class HelpCommand implements Callable<Integer> {

    static final String NAME = "help";

    private static final String[] FULL_FOOTER = {
        "%nBegin with `labctl up`; `labctl help COMMAND` explains a command.",
        "`labctl --debug COMMAND`, or LABCTL_DEBUG=1, shows its child commands and requests,"
                + " and the causes of errors.",
        "Exit codes: 0 success, 1 invalid input, 2 refused as unsafe, 3 the cluster has its maximum size,"
                + " 4 failed, 5 the cluster is unhealthy, 6 conflict with another operation,"
                + " 7 a check found a problem, 8 a check was inconclusive."
    };

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = {"-a", "--all"},
            description = "List every command with its summary, and the exit codes.")
    private boolean all;

    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "The words of a command, such as: fault add.")
    private List<String> words = List.of();

    /** Turns {@code fault help add} into {@code help fault add}, unless the group has a command called help. */
    static String[] moveToFront(CommandLine labctl, String... args) {
        var group = args.length > 1 && args[1].equals(NAME)
                ? labctl.getSubcommands().get(args[0])
                : null;
        if (group == null
                || group.getSubcommands().isEmpty()
                || group.getSubcommands().containsKey(NAME)) {
            return args;
        }
        var moved = args.clone();
        moved[0] = NAME;
        moved[1] = args[0];
        return moved;
    }

    @Override
    public Integer call() {
        var root = Objects.requireNonNull(spec).root().commandLine();
        if (words.size() > 1 && List.of(CtlCommand.NAME, EtcdutlCommand.NAME).contains(words.getFirst())) {
            Labctl labctl = root.getCommand();
            return labctl.call(
                    labctl.session(),
                    Stream.concat(words.stream(), Stream.of("--help")).toList());
        }
        if (all) {
            root.getCommandSpec().usageMessage().footer(FULL_FOOTER);
        }
        find(root).usage(root.getOut());
        return ExitCodes.OK;
    }

    /** Whether this run of labctl has been asked for the list of all commands. */
    static boolean wantsAll(CommandLine labctl) {
        var help = labctl.getSubcommands().get(NAME);
        return help != null && help.<HelpCommand>getCommand().all;
    }

    /** The words after a command without subcommands are its operands, as in {@code help fault add kill}. */
    private CommandLine find(CommandLine root) {
        var command = root;
        for (var word : words) {
            if (command.getSubcommands().isEmpty()) {
                break;
            }
            var next = command.getSubcommands().get(word);
            if (next == null) {
                throw new UnmatchedArgumentException(command, List.of(word));
            }
            command = next;
        }
        return command;
    }
}
