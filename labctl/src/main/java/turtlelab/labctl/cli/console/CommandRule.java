package turtlelab.labctl.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One row of {@code seat-policy.txt}: what may follow a command.
 *
 * @param operands a rule for each position
 * @param repeatsLast whether more operands may follow, under the last rule
 * @param required the flags whose defaults would reach beyond the lab
 */
record CommandRule(
        boolean isAllowed,
        List<ValueRule> operands,
        boolean repeatsLast,
        Map<String, ValueRule> flags,
        List<String> required) {
    /** The rule of each command, by its {@link ParsedCommand#name}. */
    static final Map<String, CommandRule> ALL = load();

    private static Map<String, CommandRule> load() {
        try (var file = Objects.requireNonNull(CommandRule.class.getResourceAsStream("seat-policy.txt"))) {
            var rules = new LinkedHashMap<String, CommandRule>();
            var shared = List.of("", "");
            for (var line : new String(file.readAllBytes(), UTF_8)
                    .replace("\n    ", " ")
                    .lines()
                    .filter(it -> !it.isBlank() && !it.startsWith("#"))
                    .toList()) {
                var cells = Stream.of((line + "||").split("\\|", -1))
                        .map(String::strip)
                        .toList();
                if (line.startsWith("[")) {
                    shared = List.of(cells.getFirst().replaceAll("[\\[\\]]", ""), cells.get(1));
                    continue;
                }
                for (var name : cells.getFirst().split(", ", -1)) {
                    rules.put(
                            (shared.getFirst() + " " + name).strip(),
                            of(cells.get(1), shared.get(1) + " " + cells.get(2)));
                }
            }
            return Collections.unmodifiableMap(rules);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CommandRule of(String operands, String flags) {
        var rules = new TreeMap<String, ValueRule>();
        var required = new ArrayList<String>();
        for (var flag : flags.strip().split(" +", -1)) {
            var parts = flag.replace("!", "").split(":", -1);
            rules.put(parts[0], parts.length == 1 ? ValueRule.WORD : rule(parts[1]));
            if (flag.endsWith("!")) {
                required.add(parts[0]);
            }
        }
        var positions = Stream.of(operands.replace("...", "").split(" ", -1))
                .filter(it -> !it.isEmpty())
                .map(CommandRule::rule)
                .toList();
        return new CommandRule(!operands.equals("no"), positions, operands.endsWith("..."), rules, required);
    }

    private static ValueRule rule(String name) {
        return ValueRule.valueOf(name.toUpperCase(Locale.ROOT));
    }

    ValueRule ofOperand(int index) {
        return index < operands.size() ? operands.get(index) : repeatsLast ? operands.getLast() : ValueRule.NO;
    }

    ValueRule ofFlag(String name) {
        return flags.getOrDefault(name, ValueRule.NO);
    }

    List<String> allowedFlags() {
        return flags.keySet().stream()
                .filter(it -> ofFlag(it) != ValueRule.NO)
                .map(it -> (it.length() == 1 ? "-" : "--") + it)
                .toList();
    }
}
