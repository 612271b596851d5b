package turtlelab.node.app.flags;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.base.DecodedText;
import turtlelab.common.base.Spelling;
import turtlelab.common.flags.NodeFlag;
import turtlelab.common.flags.NodeFlags;
import turtlelab.common.yaml.ConfigKeys;
import turtlelab.common.yaml.YamlLineException;
import turtlelab.common.yaml.YamlTree;
import turtlelab.common.yaml.YamlTreeReader;

/**
 * A reader for etcd's YAML config file. An unknown key is only a warning: etcd ignores it, and
 * files for later etcd versions have some.
 */
final class ConfigFile {
    private static final Set<String> NOT_IN_FILE = Set.of("config-file", "env-file", "version");

    private final Path file;
    private final YamlTree tree;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    private record Entry(String path, String value) {}

    private ConfigFile(Path file, YamlTree tree) {
        this.file = file;
        this.tree = tree;
    }

    /**
     * Reads a file.
     *
     * @throws ConfigException when it cannot be read or is invalid; names the line
     */
    static ConfigFile read(Path file) throws ConfigException {
        try {
            var tree = YamlTreeReader.read(DecodedText.read(file), YamlTreeReader.Aliases.FOLLOWED);
            var config = new ConfigFile(file, tree);
            for (var key : tree.root().properties()) {
                config.readKeyOrSection(key.getKey(), key.getValue());
            }
            return config;
        } catch (DecodedText.UnreadableException e) {
            throw ConfigException.refused(String.valueOf(e.getMessage()));
        } catch (YamlLineException e) {
            throw ConfigException.refused("%s:%d: %s".formatted(file, e.line(), e.getMessage()));
        }
    }

    /** The values in command-line form, by flag name. */
    Map<String, String> values() {
        var values = new LinkedHashMap<String, String>();
        entries.forEach((flag, entry) -> values.put(flag, entry.value()));
        return values;
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** A location line for each key that the message mentions, by its flag name or its value. */
    String locationsIn(String message) {
        return entries.entrySet().stream()
                .filter(it -> mentions(message, it.getKey(), it.getValue().value()))
                .map(it -> it.getValue().path())
                .map(path -> "\n%s: %s is set here".formatted(at(path), path))
                .collect(Collectors.joining());
    }

    private static boolean mentions(String message, String flag, String value) {
        return Pattern.compile("(--|\"|unknown )" + flag + "(?![a-z-])")
                        .matcher(message)
                        .find()
                || Stream.of(value.split(",", -1)).anyMatch(it -> it.contains("://") && message.contains(it.strip()));
    }

    private void readKeyOrSection(String key, JsonNode value) throws ConfigException {
        if (!isSection(key)) {
            readKey(key, value);
        } else if (!value.isObject() && !value.isNull()) {
            throw invalid(key, "it is a section: write its keys below it, indented");
        } else {
            for (var inner : value.properties()) {
                readKey(key + "." + inner.getKey(), inner.getValue());
            }
        }
    }

    private static boolean isSection(String key) {
        return ConfigKeys.paths().stream().anyMatch(it -> it.regionMatches(true, 0, key + ".", 0, key.length() + 1));
    }

    private void readKey(String path, JsonNode value) throws ConfigException {
        var inSection = ConfigKeys.flagAt(path);
        var name = inSection.orElse(path.toLowerCase(Locale.ROOT));
        var flag = NodeFlags.find(name).orElse(null);
        if (flag == null || NOT_IN_FILE.contains(name)) {
            warnings.add("%s: unrecognized key %s%s".formatted(at(path), path, hint(path)));
            return;
        }
        var text = text(flag, path, value);
        var expected = ConfigKeys.pathOf(name).split("\\.", -1);
        boolean isMisplaced = inSection.isEmpty() && expected.length > 1;
        if (isMisplaced && sets(flag, text)) {
            // etcd ignores it, and serves without the requested protection.
            throw invalid(path, "write it as %s, indented below %s:".formatted(expected[1], expected[0]));
        }
        // As in etcd, a name or discovery overrides the default member list.
        boolean isDefaultList = name.equals("initial-cluster") && !sets(flag, text);
        if (!text.isEmpty() && !isMisplaced && !isDefaultList) {
            entries.put(name, new Entry(path, text));
        }
    }

    private static boolean sets(NodeFlag flag, String text) {
        return !text.isEmpty() && !text.equals(flag.defaultText());
    }

    private String text(NodeFlag flag, String path, JsonNode value) throws ConfigException {
        try {
            return ConfigValue.of(flag, value);
        } catch (IllegalArgumentException e) {
            throw invalid(path, String.valueOf(e.getMessage()));
        }
    }

    private static String hint(String path) {
        var known = NodeFlags.all().stream()
                .map(NodeFlag::name)
                .filter(it -> !NOT_IN_FILE.contains(it))
                .map(ConfigKeys::pathOf);
        var all = Stream.concat(known, ConfigKeys.paths().stream().map(ConfigFile::section));
        return nearest(path, all.toList()).map(": did you mean %s?"::formatted).orElse("");
    }

    /** In a section only the key counts: their long names would make any two look alike. */
    private static Optional<String> nearest(String path, List<String> known) {
        var section = path.substring(0, path.indexOf('.') + 1);
        var keys = known.stream().filter(it -> it.startsWith(section)).map(it -> it.substring(section.length()));
        return Spelling.nearest(path.substring(section.length()), keys.toList());
    }

    private static String section(String path) {
        return path.substring(0, path.indexOf('.'));
    }

    private ConfigException invalid(String path, String what) {
        return ConfigException.refused("%s: %s: %s".formatted(at(path), path, what));
    }

    private String at(String path) {
        return file + ":" + tree.lineOf(path);
    }
}
