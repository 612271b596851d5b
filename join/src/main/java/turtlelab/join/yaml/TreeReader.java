package turtlelab.join.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import turtlelab.join.base.CurlyQuotes;
import turtlelab.join.base.SavedText;

/** Makes a tree of the first document of a text. */
public final class TreeReader {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Set<String> NOTHING = Set.of("", "~", "null", "Null", "NULL");
    private static final String MERGE = "<<";
    private static final int DEEPEST = 20;

    private final SavedText saved;
    private final Parser events;
    private final Map<String, Integer> lines = new HashMap<>();
    private final Map<String, JsonNode> anchored = new HashMap<>();
    private final Aliases aliases;

    /** Whether {@code *NAME} may stand for what {@code &NAME} marks. */
    public enum Aliases {
        REFUSED,
        /** Parts are shared then: to walk all of such a tree may take for ever. */
        FOLLOWED
    }

    private TreeReader(SavedText saved, String text, Aliases aliases) {
        this.aliases = aliases;
        this.saved = saved;
        this.events = new ParserImpl(new StreamReader(text), new LoaderOptions());
    }

    /**
     * Reads the text; one without any keys is an empty tree.
     *
     * @throws Mistake when it is no YAML, or no keys with values
     */
    public static YamlTree read(SavedText saved, Aliases aliases) {
        var text = saved.text().replace('\u00A0', ' '); // web pages have such blanks
        try {
            return new TreeReader(saved, text, aliases).read();
        } catch (YAMLException e) {
            throw Syntax.explain(e, text.lines().toList());
        }
    }

    private YamlTree read() {
        events.getEvent(); // the stream begins
        if (events.checkEvent(Event.ID.StreamEnd)) {
            return new YamlTree(NODES.objectNode(), lines);
        }
        events.getEvent(); // the document begins
        int line = next();
        var value = value("", 0);
        events.getEvent(); // the document ends
        if (!events.checkEvent(Event.ID.StreamEnd)) {
            throw new Mistake(next(), "a second part begins here (---), and only one is read");
        }
        return switch (value) {
            case ObjectNode root -> new YamlTree(root, lines);
            case JsonNode root when root.isNull() -> new YamlTree(NODES.objectNode(), lines);
            default ->
                    throw new Mistake(
                            line, "not of the form KEY: VALUE, with a blank behind the colon");
        };
    }

    /** The line of what comes next. */
    private int next() {
        return events.peekEvent().getStartMark().getLine() + 1;
    }

    private JsonNode value(String place, int depth) {
        int line = next();
        if (depth > DEEPEST) {
            throw new Mistake(line, "too many lists and keys in each other");
        }
        var event = (NodeEvent) events.getEvent();
        var value =
                switch (event) {
                    case MappingStartEvent _ -> mapping(place, depth);
                    case SequenceStartEvent _ -> list(place, depth);
                    case ScalarEvent scalar -> scalar(scalar, line);
                    default -> alias(event.getAnchor(), line);
                };
        if (aliases == Aliases.FOLLOWED && event.getAnchor() != null) {
            anchored.put(event.getAnchor(), value);
        }
        return value;
    }

    private JsonNode alias(String anchor, int line) {
        var value = anchored.get(anchor);
        if (value == null) {
            throw new Mistake(line, "*NAME means nothing here: write the value itself");
        }
        return value;
    }

    private ObjectNode mapping(String place, int depth) {
        var mapping = NODES.objectNode();
        while (!events.checkEvent(Event.ID.MappingEnd)) {
            int line = next();
            if (!(events.getEvent() instanceof ScalarEvent key)) {
                throw new Mistake(line, "a key is a single word");
            }
            var name = text(key, line);
            var here = place.isEmpty() ? name : place + "." + name;
            lines.put(here, line);
            var value = value(here, depth + 1);
            if (aliases == Aliases.FOLLOWED && name.equals(MERGE) && value.isObject()) {
                value.properties().forEach(it -> mapping.putIfAbsent(it.getKey(), it.getValue()));
            } else {
                mapping.set(name, value);
            }
        }
        events.getEvent(); // its end
        return mapping;
    }

    private ArrayNode list(String place, int depth) {
        var list = NODES.arrayNode();
        while (!events.checkEvent(Event.ID.SequenceEnd)) {
            var here = "%s[%d]".formatted(place, list.size());
            lines.put(here, next());
            list.add(value(here, depth + 1));
        }
        events.getEvent(); // its end
        return list;
    }

    private JsonNode scalar(ScalarEvent event, int line) {
        var text = text(event, line);
        return event.isPlain() && NOTHING.contains(text) ? NODES.nullNode() : NODES.textNode(text);
    }

    private String text(ScalarEvent event, int line) {
        var text = event.isPlain() ? CurlyQuotes.without(event.getValue()) : event.getValue();
        if (!saved.isSure(text)) {
            throw new Mistake(
                    line,
                    "the letters of '%s' are in an unknown encoding: save the file as UTF-8"
                            .formatted(text));
        }
        return text;
    }
}
