package turtlelab.classroom.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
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

    private static final ParsedCommand INVALID = new ParsedCommand("", Map.of(), List.of());
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[a-z][a-z0-9.-]*}");

    /** The exit codes by which the v3 client rejects its input or its arguments, before it sends a request. */
    private static final Set<Integer> V3_USAGE_ERRORS = Set.of(3, 128);

    /** A view reads the same commands again for each event. */
    private static final Map<List<String>, ParsedCommand> RECORDED = new ConcurrentHashMap<>();

    private static final int MAX_CACHED = 2000;

    /**
     * Parses a command that a log or a lesson has stored. A line that its program would reject has no name, and the
     * effect {@link CommandEffect#NONE}.
     */
    public static ParsedCommand ofRecorded(List<String> args) {
        if (RECORDED.size() >= MAX_CACHED) {
            RECORDED.clear();
        }
        return RECORDED.computeIfAbsent(List.copyOf(args), ParsedCommand::parseLeniently);
    }

    /** The variable that chose etcdctl's API is not stored, and a placeholder may stand where a number belongs. */
    private static ParsedCommand parseLeniently(List<String> args) {
        if (args.isEmpty()) {
            return INVALID;
        }
        return tryParse(args, Map.of())
                .or(() -> tryParse(fillPlaceholders(args), Map.of()))
                .or(() -> tryParse(args, Map.of("ETCDCTL_API", "2")))
                .orElse(INVALID);
    }

    private static Optional<ParsedCommand> tryParse(List<String> args, Map<String, String> environment) {
        try {
            return Optional.of(parse(args, environment));
        } catch (CommandSyntaxException _) {
            return Optional.empty();
        }
    }

    /** Gives each placeholder of a lesson's line a sample value. 1 is valid as a number, an ID and a text. */
    public static List<String> fillPlaceholders(List<String> args) {
        return args.stream()
                .map(it -> PLACEHOLDER.matcher(it.replace("{engine}", "etcd")).replaceAll("1"))
                .toList();
    }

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
            throw new CommandSyntaxException(String.valueOf(e.getMessage()));
        }
    }

    /** The command that etcdctl's parser has read. */
    public static ParsedCommand of(EtcdctlLine line) {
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

    /** What it does to the lab, as the allow list states it. */
    public CommandEffect effect() {
        return effectRule().effectOf(this);
    }

    /** Whether a node may count this gRPC method because of it. */
    public boolean mayCall(String method) {
        return effect() == CommandEffect.RUNS_WORKLOAD
                || (effect().isChange() && effectRule().methods().contains(method));
    }

    private EffectRule effectRule() {
        var rule = CommandRule.ALL.get(name);
        return rule == null ? EffectRule.UNLISTED : rule.effect();
    }

    /** Whether this exit code says that the client has rejected the line, and so has sent nothing. */
    public boolean isUsageError(int exit) {
        return name.startsWith("v3 ") && V3_USAGE_ERRORS.contains(exit);
    }

    /** Whether it is a command of etcdctl. */
    public boolean isEtcdctl() {
        return name.startsWith("v3 ") || name.startsWith("v2 ");
    }

    /** Its name without the program, such as {@code member add}. */
    public String verb() {
        return name.substring(name.indexOf(' ') + 1);
    }

    /** The etcdctl command that {@code labctl exec} runs on a node; for any other line, this command. */
    public ParsedCommand unwrapExec() {
        if (!name.equals("labctl exec")) {
            return this;
        }
        // A shell's -c has the whole line in one operand.
        var words = new ArrayList<>(List.of(String.join(" ", operands).split(" +", -1)));
        while (!words.isEmpty() && !words.getFirst().endsWith("etcdctl")) {
            words.removeFirst();
        }
        if (words.isEmpty()) {
            return this;
        }
        words.set(0, "etcdctl");
        return ofRecorded(words);
    }

    /** Whether it takes a value or a transaction from its standard input. */
    public boolean readsInput() {
        return has(CommandTrait.READS_INPUT) && operands.size() < 2 && !isOn("ignore-value");
    }

    /** Whether it has this flag, with any value but {@code false}. */
    public boolean isOn(String flag) {
        return flags.containsKey(flag) && !flag(flag).equals(Optional.of("false"));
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
