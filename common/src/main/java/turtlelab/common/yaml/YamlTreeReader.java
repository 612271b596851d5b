package turtlelab.common.yaml;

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
import turtlelab.common.base.CurlyQuotes;
import turtlelab.common.base.DecodedText;

/** A parser that builds a tree from the first document of a YAML text. */
public final class YamlTreeReader {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Set<String> NULL_LITERALS = Set.of("", "~", "null", "Null", "NULL");
    private static final String MERGE = "<<";
    private static final int MAX_DEPTH = 20;

    private final DecodedText saved;
    private final Parser events;
    private final Map<String, Integer> lines = new HashMap<>();
    private final Map<String, JsonNode> anchored = new HashMap<>();
    private final Aliases aliases;

    /** Whether an alias {@code *NAME} may refer to an anchor {@code &NAME}. */
    public enum Aliases {
        REFUSED,
        /** Subtrees are shared, so a full traversal may take practically forever. */
        FOLLOWED
    }

    private YamlTreeReader(DecodedText saved, String text, Aliases aliases) {
        this.aliases = aliases;
        this.saved = saved;
        this.events = new ParserImpl(new StreamReader(text), new LoaderOptions());
    }

    /**
     * Parses the text; a text without keys gives an empty tree.
     *
     * @throws YamlLineException if it is not valid YAML, or not a mapping
     */
    public static YamlTree read(DecodedText saved, Aliases aliases) {
        var text = saved.text().replace('\u00A0', ' '); // pasted from web pages
        try {
            return new YamlTreeReader(saved, text, aliases).read();
        } catch (YAMLException e) {
            throw YamlSyntaxErrors.explain(e, text.lines().toList());
        }
    }

    private YamlTree read() {
        events.getEvent(); // stream start
        if (events.checkEvent(Event.ID.StreamEnd)) {
            return new YamlTree(NODES.objectNode(), lines);
        }
        events.getEvent(); // document start
        int line = nextLine();
        var value = value("", 0);
        events.getEvent(); // document end
        if (!events.checkEvent(Event.ID.StreamEnd)) {
            throw new YamlLineException(nextLine(), "a second document begins here (---), and only one is read");
        }
        return switch (value) {
            case ObjectNode root -> new YamlTree(root, lines);
            case JsonNode root when root.isNull() -> new YamlTree(NODES.objectNode(), lines);
            default -> throw new YamlLineException(line, "not of the form KEY: VALUE, with a space after the colon");
        };
    }

    /** The line of the next event. */
    private int nextLine() {
        return events.peekEvent().getStartMark().getLine() + 1;
    }

    private JsonNode value(String path, int depth) {
        int line = nextLine();
        if (depth > MAX_DEPTH) {
            throw new YamlLineException(line, "lists and mappings are nested too deeply");
        }
        var event = (NodeEvent) events.getEvent();
        var value = switch (event) {
            case MappingStartEvent _ -> mapping(path, depth);
            case SequenceStartEvent _ -> list(path, depth);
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
            throw new YamlLineException(line, "cannot resolve an alias (*NAME) here: write the value itself");
        }
        return value;
    }

    private ObjectNode mapping(String path, int depth) {
        var mapping = NODES.objectNode();
        while (!events.checkEvent(Event.ID.MappingEnd)) {
            int line = nextLine();
            if (!(events.getEvent() instanceof ScalarEvent key)) {
                throw new YamlLineException(line, "a key must be a single word");
            }
            var name = text(key, line);
            var childPath = path.isEmpty() ? name : path + "." + name;
            lines.put(childPath, line);
            var value = value(childPath, depth + 1);
            if (aliases == Aliases.FOLLOWED && name.equals(MERGE) && value.isObject()) {
                value.properties().forEach(it -> mapping.putIfAbsent(it.getKey(), it.getValue()));
            } else {
                mapping.set(name, value);
            }
        }
        events.getEvent(); // sequence end
        return mapping;
    }

    private ArrayNode list(String path, int depth) {
        var list = NODES.arrayNode();
        while (!events.checkEvent(Event.ID.SequenceEnd)) {
            var childPath = "%s[%d]".formatted(path, list.size());
            lines.put(childPath, nextLine());
            list.add(value(childPath, depth + 1));
        }
        events.getEvent(); // sequence end
        return list;
    }

    private JsonNode scalar(ScalarEvent event, int line) {
        var text = text(event, line);
        return event.isPlain() && NULL_LITERALS.contains(text) ? NODES.nullNode() : NODES.textNode(text);
    }

    private String text(ScalarEvent event, int line) {
        var text = event.isPlain() ? CurlyQuotes.strip(event.getValue()) : event.getValue();
        if (!saved.isReliable(text)) {
            throw new YamlLineException(
                    line, "the characters of '%s' are in an unknown encoding: save the file as UTF-8".formatted(text));
        }
        return text;
    }
}
