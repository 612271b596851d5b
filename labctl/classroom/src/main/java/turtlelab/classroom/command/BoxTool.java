package turtlelab.classroom.command;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A program that the command box imitates. Its flags are read as getopt reads them, and the allow list checks them. */
public enum BoxTool {
    BASE64(""),
    CAT(""),
    CLEAR(""),
    CURL("XdH"),
    ECHO(""),
    EXPORT(""),
    GREP("eA"),
    HEAD("n"),
    HELP(""),
    HEXDUMP(""),
    LS(""),
    PRINTF(""),
    RM(""),
    TAIL("n"),
    UNSET(""),
    WC("");

    private static final Map<String, String> LONG_FLAGS = Map.of(
            "--request",
            "-X",
            "--data",
            "-d",
            "--data-raw",
            "-d",
            "--header",
            "-H",
            "--decode",
            "-d",
            "--silent",
            "-s",
            "--location",
            "-L");

    private final String flagsWithValue;

    BoxTool(String flagsWithValue) {
        this.flagsWithValue = flagsWithValue;
    }

    public static Optional<BoxTool> named(String program) {
        return Stream.of(values()).filter(it -> it.toString().equals(program)).findFirst();
    }

    /** Whether it turns the lines of its input into other lines. */
    public boolean isFilter() {
        return this == GREP || this == HEAD || this == TAIL || this == WC || this == BASE64;
    }

    ParsedCommand parse(List<String> arguments) {
        var rest = new ArrayDeque<>(arguments);
        var flags = new TreeMap<String, List<String>>();
        var operands = new ArrayList<String>();
        while (!rest.isEmpty()) {
            var word = rest.remove();
            boolean isText = (this == ECHO || this == PRINTF) && !operands.isEmpty();
            if (isText || !word.matches("(?s)-.+")) {
                operands.add(word);
            } else if (word.equals("--")) {
                operands.addAll(rest);
                rest.clear();
            } else {
                readFlags(LONG_FLAGS.getOrDefault(word, word).replaceFirst("^-(?=[0-9])", "-n"), rest, flags);
            }
        }
        return new ParsedCommand("box " + this, flags, operands);
    }

    private void readFlags(String word, Deque<String> rest, Map<String, List<String>> flags) {
        if (word.startsWith("--")) {
            throw new RefusedLineException("%s has no %s here: `help` lists what it has".formatted(this, word));
        }
        for (int i = 1; i < word.length(); i++) {
            var name = word.substring(i, i + 1);
            var values = flags.computeIfAbsent(name, _ -> new ArrayList<>());
            if (flagsWithValue.contains(name)) {
                var value = i + 1 < word.length() ? word.substring(i + 1) : rest.poll();
                if (value == null) {
                    throw new RefusedLineException("a value must follow -" + name);
                }
                values.add(value);
                return;
            }
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
