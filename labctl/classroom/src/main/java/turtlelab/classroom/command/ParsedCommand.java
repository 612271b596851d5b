package turtlelab.classroom.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.etcdctl.EtcdctlLine;
import turtlelab.etcdctl.EtcdctlMain;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.v3.V3Subcommand;

/**
 * A command line as the program's own parser has read it.
 *
 * @param name such as {@code labctl fault add}, {@code v3 put} or {@code v2 set}
 * @param flags the values by long name, without dashes
 */
public record ParsedCommand(String name, Map<String, List<String>> flags, List<String> operands) {
    /** The programs besides labctl that a line may name. */
    public static final Set<String> CLIENTS = Set.of("etcdctl", "etcdutl", "kubectl");

    /**
     * Parses the arguments of labctl, or a client's name and arguments.
     *
     * @throws CommandSyntaxException if they are wrong
     */
    public static ParsedCommand parse(List<String> args, Map<String, String> environment) {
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
                case "etcdutl" -> of(EtcdctlLine.parseEtcdutl(rest));
                case "kubectl" -> ofKubectl(rest);
                default -> LabctlSyntax.load().parse(args);
            };
        } catch (GoFlagException | CtlException e) {
            throw new CommandSyntaxException(e);
        }
    }

    private static ParsedCommand of(EtcdctlLine line) {
        var flags = new TreeMap<String, List<String>>();
        line.flags().values().forEach((name, value) -> flags.put(name, List.of(value)));
        return new ParsedCommand(line.command(), flags, line.flags().args());
    }

    /**
     * The parser of kubectl is not at hand, so this reading errs on the safe side. The command must come first, every
     * word with a dash counts as a flag, and the word after a flag counts as its value.
     */
    private static ParsedCommand ofKubectl(List<String> args) {
        int length = 1;
        if (Collections.indexOfSubList(args, List.of("create", "secret")) == 0) {
            length = 3;
        } else if (args.indexOf("create") == 0) {
            length = 2;
        }
        var flags = new TreeMap<String, List<String>>();
        for (int i = length; i < args.size(); i++) {
            if (args.get(i).startsWith("-")) {
                var parts = args.get(i).replaceFirst("^--|^-(?=.(=|$))", "").split("=", 2);
                var next = i + 1 < args.size() ? args.get(i + 1) : "";
                flags.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts.length == 2 ? parts[1] : next);
            }
        }
        var words = args.subList(0, Math.min(length, args.size()));
        return new ParsedCommand("kubectl " + String.join(" ", words), flags, List.of());
    }

    /** Whether the allow list gives the command this trait. */
    public boolean has(CommandTrait trait) {
        var rule = CommandRule.ALL.get(name);
        return rule != null && rule.traits().contains(trait);
    }

    /** Whether it would fall back to an address of this machine if there were no lab. */
    public boolean needsLab() {
        return has(CommandTrait.CLIENT) && !has(CommandTrait.OFFLINE);
    }

    /** Whether it prints the help of a client, whatever its other words are. */
    public boolean isClientHelp() {
        return name.equals("v3 help");
    }

    /** The last value of a flag. */
    public Optional<String> flag(String flag) {
        return flags.getOrDefault(flag, List.of()).reversed().stream().findFirst();
    }
}
