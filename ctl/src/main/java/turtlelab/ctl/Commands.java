package turtlelab.ctl;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import turtlelab.ctl.flag.FlagSpec;
import turtlelab.ctl.v2.call.V2Flags;
import turtlelab.ctl.v3.V3Flags;
import turtlelab.ctl.v3.V3Verb;

/**
 * A scanner that finds the command before it is known which flags are valid.
 */
final class Commands {

    private Commands() {}

    /**
     * The words that are neither flags nor values of global flags. If a v3 command's own flag
     * precedes the command's last word, its value is left out too.
     */
    static List<String> of(List<String> words) {
        var plain = withoutFlags(words, List.of());
        for (var verb : V3Verb.values()) {
            if (words.containsAll(List.of(verb.words().split(" ", -1))) && !calls(plain, verb)) {
                var commands = withoutFlags(words, verb.flags());
                if (calls(commands, verb)) {
                    return commands;
                }
            }
        }
        return plain;
    }

    private static boolean calls(List<String> commands, V3Verb verb) {
        return V3Verb.of(commands).filter(verb::equals).isPresent();
    }

    private static List<String> withoutFlags(List<String> words, List<FlagSpec> own) {
        var commands = new ArrayList<String>();
        for (int i = 0; i < words.size(); i++) {
            var word = words.get(i);
            if (word.equals("--")) {
                commands.addAll(words.subList(i + 1, words.size()));
                break;
            }
            if (!word.startsWith("-") || word.equals("-")) {
                commands.add(word);
            } else if (takesNextWord(word, own)) {
                i++;
            }
        }
        return commands;
    }

    private static boolean takesNextWord(String word, List<FlagSpec> own) {
        var name = word.replaceFirst("^--?", "");
        Predicate<FlagSpec> isIt =
                it -> it.name().equals(name) || name.equals(String.valueOf(it.letter()));
        return Stream.of(V2Flags.GLOBAL, V3Flags.GLOBAL, own)
                .flatMap(List::stream)
                .filter(FlagSpec::takesAValue)
                .anyMatch(isIt);
    }
}
