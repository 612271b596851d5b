package turtlelab.classroom.lesson.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import turtlelab.join.base.SavedText;
import turtlelab.join.yaml.Mistake;
import turtlelab.join.yaml.TreeReader;
import turtlelab.join.yaml.YamlTree;

/**
 * A value in {@code lesson.yaml} with its line number.
 * @param learned the placeholders that this lesson defines
 */
record Part(String file, YamlTree tree, String place, JsonNode node, List<String> learned) {

    static Part root(String file, String text) {
        try {
            var tree = TreeReader.read(new SavedText(text, true), TreeReader.Aliases.REFUSED);
            var root = new Part(file, tree, "", tree.root(), List.of());
            return new Part(file, tree, "", tree.root(), root.get("learn").keys());
        } catch (Mistake e) {
            throw new BadLesson(file, e.line(), String.valueOf(e.getMessage()));
        }
    }

    BadLesson wrong(String what) {
        return new BadLesson(file, tree.lineOf(place), what);
    }

    Part get(String key) {
        var inner = place.isEmpty() ? key : place + "." + key;
        return new Part(file, tree, inner, node.path(key), learned);
    }

    boolean isThere() {
        return !node.isMissingNode() && !node.isNull();
    }

    boolean isText() {
        return node.isTextual();
    }

    <T> Optional<T> ifThere(Function<Part, T> reader) {
        return isThere() ? Optional.of(reader.apply(this)) : Optional.empty();
    }

    List<String> keys() {
        if (isThere() && !node.isObject()) {
            throw wrong("%s needs keys with values, as in { KEY: VALUE }".formatted(name()));
        }
        return node.properties().stream().map(Map.Entry::getKey).toList();
    }

    /**
 * Rejects any other keys.
 */
    void allow(List<String> known) {
        for (var key : keys()) {
            if (!known.contains(key)) {
                throw get(key).wrong(unknown(key, known));
            }
        }
    }

    private String unknown(String key, List<String> known) {
        return key.contains(" ") && !get(key).isThere()
                ? "a comma ends the text before '%s': put that text in quotes".formatted(key)
                : BadLesson.unknown("key here", key, known);
    }

    List<Part> items() {
        if (isThere() && !node.isArray()) {
            throw wrong("%s is a list: begin each item with '- '".formatted(name()));
        }
        return IntStream.range(0, node.size())
                .mapToObj(i -> new Part(file, tree, place + "[" + i + "]", node.get(i), learned))
                .toList();
    }

    List<Part> someItems() {
        if (items().isEmpty()) {
            throw wrong("%s is missing: it needs at least one item".formatted(name()));
        }
        return items();
    }

    String text() {
        if (!isThere() || (isText() && node.asText().isBlank())) {
            throw wrong("%s is missing".formatted(name()));
        }
        if (!isText()) {
            throw wrong("%s is a text: put it in quotes if it has ': ' or '{'".formatted(name()));
        }
        Prose.flaw(node.asText(), learned)
                .ifPresent(
                        what -> {
                            throw wrong(what);
                        });
        return node.asText();
    }

    String oneOf(String kind, List<String> known) {
        if (!known.contains(text())) {
            throw wrong(BadLesson.unknown(kind, text(), known));
        }
        return text();
    }

    int number(int least, int most) {
        int number = text().matches("[0-9]{1,6}") ? Integer.parseInt(text()) : -1;
        if (number < least || number > most) {
            throw wrong(
                    "%s: '%s' is not a number from %d to %d".formatted(name(), text(), least, most));
        }
        return number;
    }

    Map<String, String> texts() {
        var texts = new LinkedHashMap<String, String>();
        keys().forEach(key -> texts.put(key, get(key).text()));
        return texts;
    }

    private String name() {
        return "'" + place.replaceAll(".*\\.|\\[[0-9]+]", "") + "'";
    }
}
