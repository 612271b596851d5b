package turtlelab.classroom.console;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.lesson.format.ShellTokenizer;

/** A parser of what is typed or pasted into the command box. One instance reads one command. */
public final class TypedCommandParser {
    private static final int MAX_COMMANDS = 50;
    private static final int MAX_STAGES = 8;
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([A-Z_]+)=(.*)");

    /** The commands that ask for input in a terminal. The page's model/typing.js knows them too. */
    private static final Pattern PROMPTS =
            Pattern.compile("(?s)(etcdctl|labctl ctl)( .*)? (txn|user add|user passwd|--user[ =][^ :]+)( .*)?");

    private static final Pattern COMMAND_START = Pattern.compile(
            "(?s) *(labctl|etcd[cu]tl|kubectl|curl|export|unset|echo|printf|time|ls|cat|rm|#|ETCDCTL_\\S+)(\\s.*)?");

    private final ShellTokenizer tokens;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, String> redirects = new HashMap<>();
    private final List<List<String>> stages = new ArrayList<>(List.of(new ArrayList<>()));
    private boolean isTimed;

    private TypedCommandParser(ShellTokenizer tokens) {
        this.tokens = tokens;
    }

    /** Parses all of the text, so that nothing runs if a part of it is refused with a {@link RefusedLineException}. */
    public static List<TypedCommand> parse(String text) {
        var tokens = ShellTokenizer.ofTyped(text.replace("\r\n", "\n"));
        var commands = new ArrayList<TypedCommand>();
        while (!tokens.rest().isBlank()) {
            new TypedCommandParser(tokens).readCommand().ifPresent(commands::add);
        }
        require(commands.size() <= MAX_COMMANDS, "paste at most " + MAX_COMMANDS + " commands at once");
        return commands;
    }

    private Optional<TypedCommand> readCommand() {
        var before = tokens.rest();
        var end = readPipeline();
        if (stages.equals(List.of(List.of())) && redirects.isEmpty()) {
            require(variables.isEmpty(), "write `export` before a variable, or a command after it");
            return Optional.empty();
        }
        require(stages.stream().noneMatch(List::isEmpty), "a command is missing beside | or a redirection");
        require(stages.size() <= MAX_STAGES, "a pipeline has at most " + MAX_STAGES + " commands here");
        var text = before.substring(0, before.length() - tokens.rest().length()).strip();
        var ending = switch (end) {
            case "&" -> TypedCommand.Ending.BACKGROUND;
            case ";" -> TypedCommand.Ending.ALWAYS;
            default -> TypedCommand.Ending.ON_SUCCESS;
        };
        var input = readInput(text, end);
        return Optional.of(new TypedCommand(text, variables, stages, input, redirects, isTimed, ending));
    }

    /** Reads up to the operator that ends the command, and returns that. */
    private String readPipeline() {
        for (var next = tokens.next(); next.isPresent(); next = tokens.next()) {
            var token = next.get();
            boolean continuesPipe =
                    token.is("\n") && stages.size() > 1 && stages.getLast().isEmpty();
            if (!token.isOperator()) {
                addWord(token.text());
            } else if (token.is("|")) {
                require(!redirects.containsKey(">") && !redirects.containsKey(">>"), "put > after the last command");
                stages.add(new ArrayList<>());
            } else if (token.is("2>&1")) {
                redirects.put(token.text(), "");
            } else if (token.text().matches("[<>]+")) {
                readRedirect(token.text());
            } else if (!continuesPipe) {
                require(!token.is("||"), "no shell reads this line, so || does not work here");
                return token.text();
            }
        }
        return "\n";
    }

    private void addWord(String word) {
        var words = stages.getLast();
        var assignment = ASSIGNMENT.matcher(word);
        if (!words.isEmpty()) {
            words.add(word);
        } else if (assignment.matches()) {
            variables.put(assignment.group(1), assignment.group(2));
        } else if (word.equals("time")) {
            isTimed = true;
        } else if (!word.equals("$")) { // a prompt that was pasted with the command
            words.add(word.replaceFirst("^.*/(?=(labctl|etcdctl|etcdutl)$)", ""));
        }
    }

    private void readRedirect(String operator) {
        var target = tokens.next().filter(it -> !it.isOperator());
        require(target.isPresent(), "a name must follow " + operator);
        require(stages.size() == 1 || operator.startsWith(">"), "put " + operator + " after the first command");
        require(
                redirects.keySet().stream().noneMatch(it -> it.charAt(0) == operator.charAt(0)),
                "a command has one input and one output");
        redirects.put(operator, target.orElseThrow().text());
    }

    private String readInput(String text, String end) {
        var delimiter = redirects.remove("<<");
        if (delimiter != null) {
            require(end.equals("\n"), "the text of << begins on the next line");
            return readHereDocument(delimiter, text.matches("(?s).*<< *['\"\\\\].*"));
        }
        var input = new StringBuilder();
        boolean prompts = end.equals("\n")
                && PROMPTS.matcher(String.join(" ", stages.getFirst())).matches();
        while (prompts
                && !tokens.rest().isEmpty()
                && !COMMAND_START.matcher(tokens.rest()).matches()) {
            input.append(tokens.readRawLine()).append('\n');
        }
        // A transaction has three sections, and an empty line ends each.
        return stages.getFirst().contains("txn") && !input.isEmpty() ? input + "\n\n\n" : input.toString();
    }

    private String readHereDocument(String delimiter, boolean isQuoted) {
        var input = new StringBuilder();
        while (!tokens.rest().isEmpty()) {
            var line = tokens.readRawLine();
            if (line.equals(delimiter)) {
                return input.toString();
            }
            require(
                    isQuoted || !line.matches("(?s).*[$`\\\\].*"),
                    "a shell would expand $, ` and \\ in this text: write <<'" + delimiter + "'");
            input.append(line).append('\n');
        }
        throw new RefusedLineException("the text of << has no end: add the line " + delimiter);
    }

    private static void require(boolean isValid, String fix) {
        if (!isValid) {
            throw new RefusedLineException(fix);
        }
    }
}
