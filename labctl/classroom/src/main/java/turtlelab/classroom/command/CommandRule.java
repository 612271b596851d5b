package turtlelab.classroom.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One row of {@code allow-list.txt}: what a command does, and what may follow it.
 *
 * @param operands a cell for each position
 * @param repeatsLast whether more operands may follow, under the last rule
 */
record CommandRule(
        EffectRule effect,
        boolean isListed,
        List<Cell> operands,
        boolean repeatsLast,
        Map<String, Cell> flags,
        Set<CommandTrait> traits) {
    /** The rule of each command, by its {@link ParsedCommand#name}. */
    static final Map<String, CommandRule> ALL = load();

    /** The text {@code RULE} or {@code SEAT-RULE/LESSON-RULE}, where a rule that ends in "!" requires the flag. */
    record Cell(String text) {
        ValueRule rule(CommandProfile profile) {
            return ValueRule.valueOf(toConstant(part(profile).replace("!", "")));
        }

        boolean isRequired(CommandProfile profile) {
            return part(profile).endsWith("!");
        }

        private String part(CommandProfile profile) {
            var parts = List.of(text.split("/", -1));
            return profile == CommandProfile.SEAT ? parts.getFirst() : parts.getLast();
        }
    }

    private static Map<String, CommandRule> load() {
        var rules = new LinkedHashMap<String, CommandRule>();
        var program = List.of("", "", "");
        for (var line : readRows()) {
            var cells = Stream.of((line + "||||").split("\\|", -1))
                    .map(String::strip)
                    .toList();
            if (line.startsWith("[")) {
                program = List.of(cells.getFirst().replaceAll("[\\[\\]]", ""), cells.get(1), cells.get(2));
                continue;
            }
            if (cells.get(1).isEmpty()) {
                throw new IllegalStateException("this row of allow-list.txt states no effect: " + line);
            }
            var effect = EffectRule.parse(words(cells.get(1)).toList());
            var rule =
                    of(effect, cells.get(2), program.get(1) + " " + cells.get(3), program.get(2) + " " + cells.get(4));
            for (var name : cells.getFirst().split(", ", -1)) {
                rules.put((program.getFirst() + " " + name).strip(), rule);
            }
        }
        return Collections.unmodifiableMap(rules);
    }

    private static List<String> readRows() {
        try (var file = Objects.requireNonNull(CommandRule.class.getResourceAsStream("allow-list.txt"))) {
            var text = new String(file.readAllBytes(), UTF_8).replace("\n    ", " ");
            return text.lines()
                    .filter(it -> !it.isBlank() && !it.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CommandRule of(EffectRule effect, String operands, String flags, String traits) {
        var cells = new TreeMap<String, Cell>();
        for (var flag : words(flags).toList()) {
            var parts = flag.split(":", -1);
            cells.put(parts[0], new Cell(parts.length == 1 ? "word" : parts[1]));
        }
        return new CommandRule(
                effect,
                !operands.equals("no"),
                words(operands.replace("...", "")).map(Cell::new).toList(),
                operands.endsWith("..."),
                cells,
                words(traits).map(it -> CommandTrait.valueOf(toConstant(it))).collect(Collectors.toSet()));
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" ", -1)).filter(it -> !it.isEmpty());
    }

    static String toConstant(String word) {
        return word.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    boolean isAllowed(CommandProfile profile) {
        return isListed
                && !traits.contains(
                        profile == CommandProfile.SEAT ? CommandTrait.LESSONS_ONLY : CommandTrait.SEATS_ONLY);
    }

    /** A lesson may give a client too many operands, to show its error. */
    ValueRule ofOperand(int index, CommandProfile profile) {
        if (index < operands.size() || repeatsLast) {
            return operands.get(Math.min(index, operands.size() - 1)).rule(profile);
        }
        return profile == CommandProfile.LESSON && traits.contains(CommandTrait.CLIENT) ? ValueRule.ANY : ValueRule.NO;
    }

    ValueRule ofFlag(String name, CommandProfile profile) {
        var cell = flags.get(name);
        return cell == null ? ValueRule.NO : cell.rule(profile);
    }

    List<String> allowedFlags(CommandProfile profile) {
        return flags.keySet().stream()
                .filter(it -> ofFlag(it, profile) != ValueRule.NO)
                .map(it -> (it.length() == 1 ? "-" : "--") + it)
                .toList();
    }
}
