package turtlelab.classroom.lesson.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.common.base.DecodedText;
import turtlelab.common.yaml.YamlLineException;
import turtlelab.common.yaml.YamlTree;
import turtlelab.common.yaml.YamlTreeReader;

/**
 * A value in {@code lesson.yaml} with its line number.
 *
 * @param captures the placeholders that this lesson defines
 */
record LessonYaml(
        String file, YamlTree tree, String path, JsonNode node, List<String> captures, CommandCheck commands) {

    static LessonYaml root(String file, String text) {
        return root(file, text, CommandCheck.NONE);
    }

    static LessonYaml root(String file, String text, CommandCheck commands) {
        try {
            var tree = YamlTreeReader.read(new DecodedText(text, true), YamlTreeReader.Aliases.REFUSED);
            var root = new LessonYaml(file, tree, "", tree.root(), List.of(), commands);
            return new LessonYaml(file, tree, "", tree.root(), root.get("learn").keys(), commands);
        } catch (YamlLineException e) {
            throw new InvalidLessonException(file, e.line(), String.valueOf(e.getMessage()));
        }
    }

    InvalidLessonException error(String what) {
        return new InvalidLessonException(file, tree.lineOf(path), what);
    }

    LessonYaml get(String key) {
        var inner = path.isEmpty() ? key : path + "." + key;
        return new LessonYaml(file, tree, inner, node.path(key), captures, commands);
    }

    boolean isPresent() {
        return !node.isMissingNode() && !node.isNull();
    }

    boolean isInIncident() {
        return tree.root().has(IncidentParser.SECTION);
    }

    boolean isText() {
        return node.isTextual();
    }

    <T> Optional<T> map(Function<LessonYaml, T> reader) {
        return isPresent() ? Optional.of(reader.apply(this)) : Optional.empty();
    }

    List<String> keys() {
        if (isPresent() && !node.isObject()) {
            throw error("%s needs keys with values, as in { KEY: VALUE }".formatted(name()));
        }
        return node.properties().stream().map(Map.Entry::getKey).toList();
    }

    /** Rejects any other keys. */
    void allow(List<String> known) {
        for (var key : keys()) {
            if (!known.contains(key)) {
                throw get(key).error(unknown(key, known));
            }
        }
    }

    private String unknown(String key, List<String> known) {
        return key.contains(" ") && !get(key).isPresent()
                ? "a comma ends the text before '%s': put that text in quotes".formatted(key)
                : InvalidLessonException.unknown("key here", key, known);
    }

    List<LessonYaml> items() {
        if (isPresent() && !node.isArray()) {
            throw error("%s is a list: begin each item with '- '".formatted(name()));
        }
        return IntStream.range(0, node.size())
                .mapToObj(i -> new LessonYaml(file, tree, path + "[" + i + "]", node.get(i), captures, commands))
                .toList();
    }

    List<LessonYaml> nonEmptyItems() {
        if (items().isEmpty()) {
            throw error("%s is missing: it needs at least one item".formatted(name()));
        }
        return items();
    }

    String text() {
        if (!isPresent() || (isText() && node.asText().isBlank())) {
            throw error("%s is missing".formatted(name()));
        }
        if (!isText()) {
            throw error("%s is a text: put it in quotes if it has ': ' or '{'".formatted(name()));
        }
        LessonText.problem(node.asText(), captures).ifPresent(what -> {
            throw error(what);
        });
        return node.asText();
    }

    String oneOf(String kind, List<String> known) {
        if (!known.contains(text())) {
            throw error(InvalidLessonException.unknown(kind, text(), known));
        }
        return text();
    }

    int number(int min, int max) {
        int number = text().matches("[0-9]{1,6}") ? Integer.parseInt(text()) : -1;
        if (number < min || number > max) {
            throw error("%s: '%s' is not a number from %d to %d".formatted(name(), text(), min, max));
        }
        return number;
    }

    Map<String, String> texts() {
        var texts = new LinkedHashMap<String, String>();
        keys().forEach(key -> texts.put(key, get(key).text()));
        return texts;
    }

    private String name() {
        return "'" + path.replaceAll(".*\\.|\\[[0-9]+]", "") + "'";
    }

    /** Runs a check, and reports its refusal at this line. */
    void validate(Runnable check) {
        try {
            check.run();
        } catch (RefusedLineException e) {
            throw error(String.valueOf(e.getMessage()));
        }
    }
}
