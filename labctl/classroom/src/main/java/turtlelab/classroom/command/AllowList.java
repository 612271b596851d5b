package turtlelab.classroom.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.BaseEncoding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import turtlelab.common.base.Json;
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
        checkOperands(command, rule);
        checkInput(command, input);
        return new Allowed(args, command);
    }

    private void checkOperands(ParsedCommand command, CommandRule rule) {
        for (int i = 0; i < command.operands().size(); i++) {
            var operand = command.operands().get(i);
            var what = "the argument '%s' of `%s`".formatted(operand, typedName(command.name()));
            rule.ofOperand(i, profile).check(what, operand, scope, profile);
        }
    }

    /** Checks the arguments of one of the box's own tools. The files of the result are in the scratch folder. */
    public ParsedCommand checkTool(BoxTool tool, List<String> arguments) {
        var typed = tool.parse(arguments);
        var rule = ruleOf(typed);
        var operands = new ArrayList<String>();
        for (var operand : typed.operands()) {
            operands.add(resolve(rule.ofOperand(operands.size(), profile), operand));
        }
        var command = new ParsedCommand(typed.name(), typed.flags(), operands);
        checkFlags(command, rule);
        checkOperands(command, rule);
        return command;
    }

    /** Checks etcdctl's variables by the rules of its flags, and returns them with their files resolved. */
    public Map<String, String> checkVariables(Map<String, String> variables) {
        var rules = Objects.requireNonNull(CommandRule.ALL.get("variables"));
        var checked = new HashMap<String, String>();
        variables.forEach((name, typed) -> {
            var rule = rules.ofFlag(name, profile);
            if (rule == ValueRule.NO) {
                throw new RefusedLineException("%s cannot be set here. These can: %s"
                        .formatted(name, String.join(" ", rules.flags().keySet())));
            }
            var value = resolve(rule, typed);
            rule.check(name, value, scope, profile);
            checked.put(name, value);
        });
        return checked;
    }

    /** Checks the file of {@code >}. It is neither inside a restored data directory, nor taken for a report. */
    public Path checkOutputFile(String name) {
        if (!name.matches("(\\./)?\\w[\\w.-]{0,99}") || name.matches("(?i).*\\.html\\.*")) {
            throw new RefusedLineException("output goes to a plain name here, such as keys.txt, and to no .html file");
        }
        return Path.of(resolve(name));
    }

    /** Checks a POST to the JSON gateway, and returns the body to send: only what was parsed, and so checked. */
    public String checkPost(String url, String body) {
        var paths =
                Objects.requireNonNull(CommandRule.ALL.get("gateway")).flags().keySet();
        if (!paths.contains(url.replaceFirst("^(https?://)?[^/]*", ""))) {
            throw new RefusedLineException("curl can POST only to " + String.join(" ", paths));
        }
        var json = Json.read(body.isBlank() ? "{}" : body);
        if (!json.isObject()) {
            throw new RefusedLineException("the data of curl must be a JSON object here");
        }
        checkKeys(json);
        return json.toString();
    }

    /** etcd ignores the case of a field's name. */
    private void checkKeys(JsonNode json) {
        for (var field : json.properties()) {
            if (field.getKey().equalsIgnoreCase("key")) {
                var encoded = field.getValue().isTextual() ? field.getValue().asText() : "?";
                if (!BaseEncoding.base64().canDecode(encoded)) {
                    throw new RefusedLineException("the gateway takes a key in base64: foo is \"Zm9v\"");
                }
                ValueRule.KEY.check(
                        "the key", new String(BaseEncoding.base64().decode(encoded), UTF_8), scope, profile);
            }
        }
        json.forEach(this::checkKeys);
    }

    /** labctl handles these words before it parses, so its parser would check another line than the one that runs. */
    private static void checkWords(List<String> typed) {
        boolean isClient = typed.getFirst().equals("ctl") || ParsedCommand.CLIENTS.contains(typed.getFirst());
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
                throw new RefusedLineException("%s is not allowed here. `%s` may have: %s"
                        .formatted(
                                (flag.length() == 1 ? "-" : "--") + flag,
                                name,
                                String.join(" ", rule.allowedFlags(profile))));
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

    /** Whether any command has a flag of this name. */
    public static boolean listsFlag(String name) {
        return CommandRule.ALL.values().stream().anyMatch(it -> it.flags().containsKey(name));
    }

    /** The words that may follow this program's name. */
    public List<String> verbsOf(String program) {
        if (program.equals("etcdutl")) {
            return List.of("snapshot status", "snapshot restore");
        }
        return new CommandCompleter(profile, List.of()).complete(program + " ");
    }

    /** The command as it is typed: both APIs are etcdctl. */
    static String typedName(String name) {
        return name.replace("v3 snapshot restore", "etcdutl snapshot restore")
                .replaceFirst("^v[23]", "etcdctl")
                .replaceFirst("^box ", "");
    }

    private List<String> resolveFiles(List<String> typed, ParsedCommand command) {
        var rule = ruleOf(command);
        var args = new ArrayList<>(typed);
        for (int i = 0; i < args.size(); i++) {
            var parts = args.get(i).split("=", 2);
            if (parts[0].startsWith("--")) {
                var valueRule = rule.ofFlag(parts[0].substring(2), profile);
                if (parts.length == 2) {
                    args.set(i, parts[0] + "=" + resolve(valueRule, parts[1]));
                } else if (i + 1 < args.size()) {
                    args.set(i + 1, resolve(valueRule, args.get(i + 1)));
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

    /** A seat names its files without their folder, and its certificates as {@code certs/NAME}. */
    private String resolve(ValueRule rule, String value) {
        if (rule == ValueRule.CERTIFICATE && value.startsWith("certs/")) {
            return scope.certs() + value.substring("certs".length());
        }
        return rule == ValueRule.FILE ? resolve(value) : value;
    }

    private String resolve(String file) {
        return file.startsWith("/") || file.startsWith(scope.scratch())
                ? file
                : scope.scratch() + "/" + file.replaceAll("^\\./|/$", "");
    }
}
