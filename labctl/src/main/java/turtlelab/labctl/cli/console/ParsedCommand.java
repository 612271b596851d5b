package turtlelab.labctl.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import turtlelab.classroom.lesson.format.RefusedLineException;
import turtlelab.etcdctl.EtcdctlLine;
import turtlelab.etcdctl.EtcdctlMain;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.v3.V3Subcommand;
import turtlelab.labctl.cli.support.CommandInterpreter;

/**
 * A command line as the program's own parser has read it.
 *
 * @param name such as {@code labctl fault add}, {@code v3 put} or {@code v2 set}
 * @param flags the values by long name, without dashes
 */
public record ParsedCommand(String name, Map<String, List<String>> flags, List<String> operands) {
    /**
     * Parses the arguments of labctl, or a client's name and arguments.
     *
     * @throws RefusedLineException if they are wrong
     */
    static ParsedCommand parse(List<String> args, Map<String, String> environment, CommandInterpreter labctl) {
        var rest = new ArrayList<>(args.subList(1, args.size()));
        try {
            return switch (args.getFirst()) {
                case "ctl" -> {
                    if (EtcdctlMain.calls(rest, V3Subcommand.MEMBER_ADD)) {
                        rest.removeIf(MemberAddGuard.FORCE::equals);
                    }
                    yield of(EtcdctlLine.parse(rest, environment));
                }
                case "etcdctl" -> of(EtcdctlLine.parse(rest, environment));
                case "etcdutl" -> ofEtcdutl(of(EtcdctlLine.parse(rest, Map.of("ETCDCTL_API", "3"))));
                default -> of(labctl.parse(args));
            };
        } catch (GoFlagException | CtlException | CommandLine.ParameterException e) {
            throw new RefusedLineException(String.valueOf(e.getMessage()));
        }
    }

    private static ParsedCommand of(EtcdctlLine line) {
        var flags = new TreeMap<String, List<String>>();
        line.flags().values().forEach((name, value) -> flags.put(name, List.of(value)));
        return new ParsedCommand(line.command(), flags, line.flags().args());
    }

    private static ParsedCommand ofEtcdutl(ParsedCommand command) {
        if (!command.name.matches("v3 (snapshot (status|restore)|version|help)")) {
            throw new RefusedLineException("etcdutl can run `snapshot status` and `snapshot restore` here");
        }
        return command;
    }

    /** Flags before a subcommand count too. */
    private static ParsedCommand of(CommandLine.ParseResult root) {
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

    static String nameOf(CommandLine.Model.OptionSpec option) {
        return option.longestName().replaceFirst("^-+", "");
    }
}
