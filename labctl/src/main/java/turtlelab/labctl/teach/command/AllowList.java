package turtlelab.labctl.teach.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.format.LessonScope;
import turtlelab.classroom.lesson.format.RefusedLineException;
import turtlelab.labctl.fault.FaultStore;

/** The one allow list of lessons and the command box. It checks a command as the program's own parser reads it. */
public record AllowList(CommandProfile profile, LessonScope scope) {
    /** The most nodes that the lab of a seat may have. */
    public static final int MAX_NODES = 6;

    /** An allowed command, with the arguments to run: their files are all in the scratch folder. */
    public record Allowed(List<String> args, ParsedCommand command) {}

    /**
     * Checks a command line with its standard input.
     *
     * @param variables those that affect how etcdctl reads its arguments
     * @throws RefusedLineException with the reason, and what is allowed instead
     */
    public Allowed check(List<String> typed, String input, Map<String, String> variables) {
        checkWords(typed);
        var asTyped = ParsedCommand.parse(typed, variables);
        var args = new ArrayList<>(profile == CommandProfile.SEAT ? resolveFiles(typed, asTyped) : typed);
        if (asTyped.name().equals("labctl check")
                && asTyped.operands().isEmpty()
                && !asTyped.flags().containsKey("history")) {
            args.add("--history=" + resolve("check-" + FaultStore.now() + ".jsonl"));
        }
        var command = args.equals(typed) ? asTyped : ParsedCommand.parse(args, variables);
        var rule = ruleOf(command);
        if (profile == CommandProfile.LESSON && typed.getFirst().matches("etcdctl|etcdutl")) {
            checkVerb(typed, command);
        }
        checkFlags(command, rule);
        for (int i = 0; i < command.operands().size(); i++) {
            var operand = command.operands().get(i);
            var what = "the argument '%s' of `%s`".formatted(operand, typedName(command.name()));
            rule.ofOperand(i, profile).check(what, operand, scope, profile);
        }
        checkInput(command, input);
        return new Allowed(args, command);
    }

    /** Checks the address of an HTTP request. */
    public void checkUrl(String url) {
        ValueRule.ADDRESS.check("curl", url, scope, profile);
    }

    /** labctl handles these words before it parses, so its parser would check another line than the one that runs. */
    private static void checkWords(List<String> typed) {
        boolean isClient = typed.getFirst().equals("ctl") || LessonLine.Run.CLIENTS.contains(typed.getFirst());
        for (var word : typed) {
            if (word.matches("(?s)--(seat|lab)(=.*)?")) {
                throw new RefusedLineException("--seat and --lab are not allowed here: commands act on your own lab");
            }
            if (word.startsWith("@") && !isClient) {
                throw new RefusedLineException("'%s' would read a file: write the arguments out".formatted(word));
            }
        }
    }

    /**
     * A lesson may run the real etcdctl. While that looks for its command, it takes the word after any flag but its
     * global switches for a value, and so could find another command than our parser has.
     */
    private static void checkVerb(List<String> typed, ParsedCommand command) {
        int at = 1;
        while (at < typed.size() && typed.get(at).startsWith("-")) {
            boolean isWhole = typed.get(at).matches("(?s).*=.*|-[^-].+|--(debug|hex|insecure-.*)");
            at += isWhole ? 1 : 2;
        }
        var verb = command.name().split(" ", -1)[1];
        if (!command.isClientHelp() && (at >= typed.size() || !verb.startsWith(typed.get(at)))) {
            throw new RefusedLineException("write the flags of `%s` after that word".formatted(verb));
        }
    }

    private void checkFlags(ParsedCommand command, CommandRule rule) {
        var name = typedName(command.name());
        command.flags().forEach((flag, values) -> {
            var valueRule = rule.ofFlag(flag, profile);
            if (valueRule == ValueRule.NO) {
                throw new RefusedLineException("--%s is not allowed here. `%s` may have: %s"
                        .formatted(flag, name, String.join(" ", rule.allowedFlags(profile))));
            }
            values.forEach(it -> valueRule.check("--" + flag, it, scope, profile));
        });
        rule.flags().forEach((flag, cell) -> {
            if (cell.isRequired(profile) && !command.flags().containsKey(flag)) {
                throw new RefusedLineException("`%s` needs --%s here".formatted(name, flag));
            }
        });
    }

    private void checkInput(ParsedCommand command, String input) {
        if (profile == CommandProfile.SEAT && input.contains("\\")) {
            throw new RefusedLineException("the only escape in a command's input is \\n");
        }
        ValueRule.KEY.check("the input", input, scope, profile);
        if (command.name().startsWith("v2 ")) {
            ValueRule.VALUE.check("the input", input, scope, profile);
        }
    }

    private CommandRule ruleOf(ParsedCommand command) {
        var rule = CommandRule.ALL.get(command.name());
        if (rule == null || !rule.isAllowed(profile)) {
            var name = typedName(command.name());
            var program = name.split(" ", -1)[0];
            throw new RefusedLineException("`%s` could reach beyond your lab. %s may run: %s"
                    .formatted(name, program, String.join(", ", verbsOf(program))));
        }
        return rule;
    }

    /** The words that may follow this program's name. */
    List<String> verbsOf(String program) {
        if (program.equals("etcdutl")) {
            return List.of("snapshot status", "snapshot restore");
        }
        return new CommandCompleter(profile, List.of()).complete(program + " ");
    }

    /** The command as it is typed: both APIs are etcdctl. */
    static String typedName(String name) {
        return name.replaceFirst("^v[23]", "etcdctl");
    }

    private List<String> resolveFiles(List<String> typed, ParsedCommand command) {
        var rule = ruleOf(command);
        var args = new ArrayList<>(typed);
        for (int i = 0; i < args.size(); i++) {
            var parts = args.get(i).split("=", 2);
            if (parts[0].startsWith("--") && rule.ofFlag(parts[0].substring(2), profile) == ValueRule.FILE) {
                if (parts.length == 2) {
                    args.set(i, parts[0] + "=" + resolve(parts[1]));
                } else if (i + 1 < args.size()) {
                    args.set(i + 1, resolve(args.get(i + 1)));
                }
            }
        }

        if (rule.ofOperand(0, profile) == ValueRule.FILE && !command.operands().isEmpty()) {
            int at = args.lastIndexOf(command.operands().getFirst());
            if (at >= 0) {
                args.set(at, resolve(args.get(at)));
            }
        }
        return args;
    }

    private String resolve(String file) {
        return file.startsWith("/") ? file : scope.scratch() + "/" + file.replaceFirst("^\\./", "");
    }
}
