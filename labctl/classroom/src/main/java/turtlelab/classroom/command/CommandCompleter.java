package turtlelab.classroom.command;

import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * A completer of allowed commands and their flags.
 *
 * @param values what an operand may be, such as the names and URLs of the nodes
 */
public record CommandCompleter(CommandProfile profile, List<String> values) {
    private static final List<String> PROGRAMS = List.of("curl", "etcdctl", "etcdutl", "export", "help", "labctl");

    /** The words that begin like the line's last, which is empty after a space. */
    public List<String> complete(String line) {
        var words = List.of(line.stripLeading()
                .replaceFirst("^(labctl ctl|etcdutl) ", "etcdctl ")
                .split(" +", -1));
        var begun = words.getLast();
        var before = words.subList(0, words.size() - 1);
        var candidates = new TreeSet<>(before.isEmpty() ? PROGRAMS : List.<String>of());
        CommandRule.ALL.forEach((name, rule) -> {
            var own = List.of(AllowList.typedName(name).split(" ", -1));
            // Flags and their values may stand between the words of a command.
            var typed = before.stream()
                    .filter(it -> isCommandWord(it, before.getFirst()))
                    .toList();
            if (!rule.isAllowed(profile) || before.isEmpty()) {
                return;
            }
            if (own.size() > typed.size() && own.subList(0, typed.size()).equals(typed)) {
                candidates.addAll(
                        begun.startsWith("-") && typed.size() == 1
                                ? List.of("--endpoints")
                                : List.of(own.get(typed.size())));
            } else if (Collections.indexOfSubList(typed, own) == 0) {
                candidates.addAll(begun.startsWith("-") ? rule.allowedFlags(profile) : List.of());
            }
        });
        if (before.equals(List.of("labctl"))) {
            candidates.add("ctl");
        }
        if (!begun.isEmpty() && (before.size() > 1 || before.contains("curl"))) {
            candidates.addAll(values);
        }
        return candidates.stream().filter(it -> it.startsWith(begun)).toList();
    }

    private static boolean isCommandWord(String word, String program) {
        return word.equals(program) || word.matches("[a-z][a-z-]*");
    }
}
