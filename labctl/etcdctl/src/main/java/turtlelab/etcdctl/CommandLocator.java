package turtlelab.etcdctl;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import turtlelab.etcdctl.flag.FlagSpec;
import turtlelab.etcdctl.v2.client.V2Flags;
import turtlelab.etcdctl.v3.V3Flags;
import turtlelab.etcdctl.v3.V3Subcommand;

/** A scanner that finds the command before it is known which flags are valid. */
final class CommandLocator {

    private CommandLocator() {}

    /**
     * The words that are neither flags nor values of global flags. If a v3 command's own flag
     * precedes the command's last word, its value is left out too.
     */
    static List<String> of(List<String> args) {
        var plain = withoutFlags(args, List.of());
        for (var command : V3Subcommand.values()) {
            if (args.containsAll(List.of(command.words().split(" ", -1)))
                    && !calls(plain, command)) {
                var commands = withoutFlags(args, command.flags());
                if (calls(commands, command)) {
                    return commands;
                }
            }
        }
        return plain;
    }

    private static boolean calls(List<String> commands, V3Subcommand command) {
        return V3Subcommand.of(commands).filter(command::equals).isPresent();
    }

    private static List<String> withoutFlags(List<String> args, List<FlagSpec> own) {
        var commands = new ArrayList<String>();
        for (int i = 0; i < args.size(); i++) {
            var arg = args.get(i);
            if (arg.equals("--")) {
                commands.addAll(args.subList(i + 1, args.size()));
                break;
            }
            if (!arg.startsWith("-") || arg.equals("-")) {
                commands.add(arg);
            } else if (takesValue(arg, own)) {
                i++;
            }
        }
        return commands;
    }

    private static boolean takesValue(String arg, List<FlagSpec> own) {
        var name = arg.replaceFirst("^--?", "");
        Predicate<FlagSpec> isIt =
                it -> it.name().equals(name) || name.equals(String.valueOf(it.letter()));
        return Stream.of(V2Flags.GLOBAL, V3Flags.GLOBAL, own)
                .flatMap(List::stream)
                .filter(FlagSpec::takesAValue)
                .anyMatch(isIt);
    }
}
