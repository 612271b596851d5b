package turtlelab.labctl.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import turtlelab.classroom.lesson.format.LessonScope;
import turtlelab.classroom.lesson.format.RefusedLineException;
import turtlelab.labctl.fault.FaultStore;

/** The allow list of the command box. It checks a command as the program's own parser reads it. */
record SeatPolicy(LessonScope scope, Function<List<String>, ParsedCommand> parser) {
    /** An allowed command, with its plain file names put into the scratch folder. */
    record Allowed(List<String> args, ParsedCommand command) {}

    /**
     * Checks a command line with its standard input.
     *
     * @throws RefusedLineException with the reason, and what is allowed instead
     */
    Allowed check(List<String> typed, String input) {
        // labctl takes these out wherever they stand, which would shift the checked words.
        if (typed.stream().anyMatch(it -> it.matches("(?s)--(seat|lab)(=.*)?"))) {
            throw new RefusedLineException("--seat and --lab are not allowed here: commands act on your own lab");
        }
        var args = resolveFiles(typed);
        var command = parser.apply(args); // what is checked is what runs
        var rule = ruleOf(command);
        command.flags().keySet().forEach(it -> checkFlag(command, rule, it));
        for (var flag : rule.required()) {
            if (!command.flags().containsKey(flag)) {
                throw new RefusedLineException("`%s` needs --%s here".formatted(typedName(command.name()), flag));
            }
        }
        for (int i = 0; i < command.operands().size(); i++) {
            var operand = command.operands().get(i);
            rule.ofOperand(i)
                    .check("the argument '%s' of `%s`".formatted(operand, typedName(command.name())), operand, scope);
        }
        if (input.contains("\\")) {
            throw new RefusedLineException("the only escape in a command's input is \\n");
        }
        ValueRule.KEY.check("the input", input, scope);
        if (command.name().startsWith("v2 ")) {
            ValueRule.VALUE.check("the input", input, scope);
        }
        return new Allowed(args, command);
    }

    private void checkFlag(ParsedCommand command, CommandRule rule, String flag) {
        if (rule.ofFlag(flag) == ValueRule.NO) {
            throw new RefusedLineException("--%s is not allowed here. `%s` may have: %s"
                    .formatted(flag, typedName(command.name()), String.join(" ", rule.allowedFlags())));
        }
        command.flags()
                .getOrDefault(flag, List.of())
                .forEach(it -> rule.ofFlag(flag).check("--" + flag, it, scope));
    }

    private static CommandRule ruleOf(ParsedCommand command) {
        var rule = CommandRule.ALL.get(command.name());
        if (rule == null || !rule.isAllowed()) {
            var program = typedName(command.name()).split(" ", -1)[0];
            throw new RefusedLineException("`%s` could reach beyond your lab. %s may run: %s"
                    .formatted(
                            typedName(command.name()),
                            program,
                            String.join(", ", new CommandCompleter(List.of()).complete(program + " "))));
        }
        return rule;
    }

    /** The command as it is typed: both APIs are etcdctl. */
    static String typedName(String name) {
        return name.replaceFirst("^v[23]", "etcdctl");
    }

    private List<String> resolveFiles(List<String> typed) {
        var command = parser.apply(typed);
        var rule = ruleOf(command);
        var args = new ArrayList<>(typed);
        for (int i = 0; i < args.size(); i++) {
            var parts = args.get(i).split("=", 2);
            if (parts[0].startsWith("--") && rule.ofFlag(parts[0].substring(2)) == ValueRule.FILE) {
                if (parts.length == 2) {
                    args.set(i, parts[0] + "=" + resolve(parts[1]));
                } else if (i + 1 < args.size()) {
                    args.set(i + 1, resolve(args.get(i + 1)));
                }
            }
        }
        if (command.name().equals("labctl check")
                && command.operands().isEmpty()
                && !command.flags().containsKey("history")) {
            args.add("--history=" + resolve("check-" + FaultStore.now() + ".jsonl"));
        }
        if (rule.ofOperand(0) == ValueRule.FILE && !command.operands().isEmpty()) {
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
