package turtlelab.classroom.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A stand-in for labctl's parser, which is in a module above this one. It finds the command by the rows of the allow
 * list, and takes the value of a flag only after "=".
 */
public final class AllowListSyntax implements LabctlSyntax {
    @Override
    public ParsedCommand parse(List<String> args) {
        var name = "labctl";
        var flags = new TreeMap<String, List<String>>();
        var operands = new ArrayList<String>();
        boolean hasFlagsEnded = false;
        for (var word : args) {
            if (word.equals("--")) {
                hasFlagsEnded = true;
            } else if (word.startsWith("--") && !hasFlagsEnded) {
                var parts = word.substring(2).split("=", 2);
                flags.put(parts[0], List.of(parts.length == 2 ? parts[1] : "true"));
            } else if (operands.isEmpty() && CommandRule.ALL.containsKey(name + " " + word)) {
                name += " " + word;
            } else if (name.equals("labctl")) {
                throw new CommandSyntaxException("unknown command " + word);
            } else {
                operands.add(word);
            }
        }
        return new ParsedCommand(name, flags, operands);
    }

    @Override
    public Map<String, List<String>> listCommands() {
        throw new UnsupportedOperationException();
    }
}
