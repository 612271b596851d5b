package turtlelab.etcdctl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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
        return wordsAt(args, locate(args));
    }

    /** The same command line with the words of a v3 command in full. */
    static List<String> complete(List<String> args) {
        var positions = locate(args);
        var words = V3Subcommand.complete(wordsAt(args, positions));
        var completed = new ArrayList<>(args);
        for (int i = 0; i < positions.size(); i++) {
            completed.set(positions.get(i), words.get(i));
        }
        return completed;
    }

    private static List<Integer> locate(List<String> args) {
        var plain = positionsOfWords(args, List.of());
        var plainCommand = commandAt(args, plain);
        for (var command : V3Subcommand.values()) {
            var positions = positionsOfWords(args, command.flags());
            var wanted = Optional.of(command);
            if (!plainCommand.equals(wanted) && commandAt(args, positions).equals(wanted)) {
                return positions;
            }
        }
        return plain;
    }

    private static Optional<V3Subcommand> commandAt(List<String> args, List<Integer> positions) {
        return V3Subcommand.of(V3Subcommand.complete(wordsAt(args, positions)));
    }

    private static List<String> wordsAt(List<String> args, List<Integer> positions) {
        return positions.stream().map(args::get).toList();
    }

    private static List<Integer> positionsOfWords(List<String> args, List<FlagSpec> own) {
        var positions = new ArrayList<Integer>();
        for (int i = 0; i < args.size(); i++) {
            var arg = args.get(i);
            if (arg.equals("--")) {
                IntStream.range(i + 1, args.size()).forEach(positions::add);
                break;
            }
            if (!arg.startsWith("-") || arg.equals("-")) {
                positions.add(i);
            } else if (takesValue(arg, own)) {
                i++;
            }
        }
        return positions;
    }

    private static boolean takesValue(String arg, List<FlagSpec> own) {
        var name = arg.replaceFirst("^--?", "");
        Predicate<FlagSpec> isIt = it -> it.name().equals(name) || name.equals(String.valueOf(it.letter()));
        return Stream.of(V2Flags.GLOBAL, V3Flags.GLOBAL, own)
                .flatMap(List::stream)
                .filter(FlagSpec::takesAValue)
                .anyMatch(isIt);
    }
}
