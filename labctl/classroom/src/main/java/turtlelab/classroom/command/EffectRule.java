package turtlelab.classroom.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The effect column of a row in {@code allow-list.txt}.
 *
 * @param exceptions the effects that replace the usual one, by {@code --FLAG} or the word {@code operand}
 * @param methods the gRPC methods that a node counts or logs for the command
 */
record EffectRule(CommandEffect usual, Map<String, CommandEffect> exceptions, List<String> methods) {
    private static final String ANY_OPERAND = "operand";

    /** The rule of a command that has no row. */
    static final EffectRule UNLISTED = new EffectRule(CommandEffect.NONE, Map.of(), List.of());

    /** Parses the words of the column. */
    static EffectRule parse(List<String> words) {
        var exceptions = new LinkedHashMap<String, CommandEffect>();
        var methods = new ArrayList<String>();
        for (var word : words.subList(1, words.size())) {
            int colon = word.indexOf(':');
            if (colon < 0) {
                methods.add(word);
            } else {
                exceptions.put(word.substring(0, colon), parseEffect(word.substring(colon + 1)));
            }
        }
        return new EffectRule(parseEffect(words.getFirst()), exceptions, methods);
    }

    private static CommandEffect parseEffect(String word) {
        return CommandEffect.valueOf(CommandRule.toConstant(word));
    }

    CommandEffect effectOf(ParsedCommand command) {
        if (command.isOn("help")) {
            return CommandEffect.META;
        }
        for (var exception : exceptions.entrySet()) {
            var condition = exception.getKey();
            boolean holds = condition.equals(ANY_OPERAND)
                    ? !command.operands().isEmpty()
                    : command.isOn(condition.substring("--".length()));
            if (holds) {
                return exception.getValue();
            }
        }
        return usual;
    }
}
