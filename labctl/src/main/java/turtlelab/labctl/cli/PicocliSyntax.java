package turtlelab.labctl.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import turtlelab.classroom.command.CommandSyntaxException;
import turtlelab.classroom.command.LabctlSyntax;
import turtlelab.classroom.command.ParsedCommand;

/** The syntax of labctl's commands, as picocli reads it. */
public final class PicocliSyntax implements LabctlSyntax {
    @Override
    public ParsedCommand parse(List<String> args) {
        var words = args.toArray(String[]::new);
        var line = describe(words);
        try {
            return toCommand(line.parseArgs(Labctl.normalize(line, words)));
        } catch (CommandLine.ParameterException e) {
            throw new CommandSyntaxException(new UsageErrorHandler(e).describe());
        }
    }

    @Override
    public Map<String, List<String>> listCommands() {
        var all = new TreeMap<String, List<String>>();
        addCommands(describe(), all);
        return all;
    }

    private static CommandLine describe(String... words) {
        var root = new CommandLine(CommandSpec.create().name("labctl"));
        Labctl.addCommands(root, LabctlCommands.neededBy(words));
        return root.setExpandAtFiles(false);
    }

    private static void addCommands(CommandLine command, Map<String, List<String>> all) {
        var spec = command.getCommandSpec();
        all.put(
                spec.qualifiedName(),
                spec.options().stream().map(PicocliSyntax::nameOf).toList());
        command.getSubcommands().values().forEach(it -> addCommands(it, all));
    }

    /** Flags before a subcommand count too. */
    static ParsedCommand toCommand(CommandLine.ParseResult root) {
        var flags = new TreeMap<String, List<String>>();
        var operands = new ArrayList<String>();
        var name = "";
        for (var level = root; level != null; level = level.subcommand()) {
            name = level.commandSpec().qualifiedName();
            for (var option : level.matchedOptionsSet()) {
                flags.computeIfAbsent(nameOf(option), _ -> new ArrayList<>()).addAll(option.originalStringValues());
            }
            level.matchedPositionalsSet().forEach(it -> operands.addAll(it.originalStringValues()));
            operands.addAll(level.unmatched());
        }
        return new ParsedCommand(name, flags, operands);
    }

    private static String nameOf(CommandLine.Model.OptionSpec option) {
        return option.longestName().replaceFirst("^-+", "");
    }
}
