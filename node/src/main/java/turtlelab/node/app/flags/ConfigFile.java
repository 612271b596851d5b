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
import turtlelab.join.base.SavedText;
import turtlelab.join.base.Spelling;
import turtlelab.join.yaml.ConfigKeys;
import turtlelab.join.yaml.Mistake;
import turtlelab.join.yaml.TreeReader;
import turtlelab.join.yaml.YamlTree;

/**
 * A reader for etcd's YAML config file. An unknown key is only a warning: etcd ignores it, and files for later etcd versions have some.
 */
final class ConfigFile {
    private static final Set<String> NO_KEYS = Set.of("config-file", "env-file", "version");

    private final Path file;
    private final YamlTree tree;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    private record Entry(String place, String value) {}

    private ConfigFile(Path file, YamlTree tree) {
        this.file = file;
        this.tree = tree;
    }

    /**
 * Reads a file.
 * @throws ConfigFailure when it cannot be read or is invalid; names the line
 */
    static ConfigFile read(Path file) throws ConfigFailure {
        try {
            var tree = TreeReader.read(SavedText.read(file), TreeReader.Aliases.FOLLOWED);
            var config = new ConfigFile(file, tree);
            for (var key : tree.root().properties()) {
                config.takeKeyOrSection(key.getKey(), key.getValue());
            }
            return config;
        } catch (SavedText.Unreadable e) {
            throw ConfigFailure.refused(String.valueOf(e.getMessage()));
        } catch (Mistake e) {
            throw ConfigFailure.refused("%s:%d: %s".formatted(file, e.line(), e.getMessage()));
        }
    }

    /**
 * The values in command-line form, by flag name.
 */
    Map<String, String> values() {
        var values = new LinkedHashMap<String, String>();
        entries.forEach((flag, entry) -> values.put(flag, entry.value()));
        return values;
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /**
 * A location line for each key that the message mentions, by its flag name or its value.
 */
    String placesIn(String message) {
        return entries.entrySet().stream()
                .filter(it -> speaksOf(message, it.getKey(), it.getValue().value()))
                .map(it -> it.getValue().place())
                .map(place -> "\n%s: %s is set here".formatted(at(place), place))
                .collect(Collectors.joining());
    }

    private static boolean speaksOf(String message, String flag, String value) {
        return Pattern.compile("(--|\"|unknown )" + flag + "(?![a-z-])").matcher(message).find()
                || Stream.of(value.split(",", -1))
                        .anyMatch(it -> it.contains("://") && message.contains(it.strip()));
    }

    private void takeKeyOrSection(String key, JsonNode value) throws ConfigFailure {
        if (!isSection(key)) {
            take(key, value);
        } else if (!value.isObject() && !value.isNull()) {
            throw wrong(key, "it is a section: write its keys below it, indented");
        } else {
            for (var inner : value.properties()) {
                take(key + "." + inner.getKey(), inner.getValue());
            }
        }
    }

    private static boolean isSection(String key) {
        return ConfigKeys.places().stream()
                .anyMatch(it -> it.regionMatches(true, 0, key + ".", 0, key.length() + 1));
    }

    private void take(String place, JsonNode value) throws ConfigFailure {
        var inSection = ConfigKeys.flagAt(place);
        var name = inSection.orElse(place.toLowerCase(Locale.ROOT));
        var flag = Flags.find(name).filter(_ -> !NO_KEYS.contains(name)).orElse(null);
        if (flag == null) {
            warnings.add("%s: unrecognized key %s%s".formatted(at(place), place, hint(place)));
            return;
        }
        var text = text(flag, place, value);
        var home = ConfigKeys.placeOf(name).split("\\.", -1);
        boolean isStray = inSection.isEmpty() && home.length > 1;
        if (isStray && sets(flag, text)) {
            // etcd ignores it, and serves without the requested protection.
            throw wrong(place, "write it as %s, indented below %s:".formatted(home[1], home[0]));
        }
        // As in etcd, a name or discovery overrides the default member list.
        boolean givesWay = name.equals("initial-cluster") && !sets(flag, text);
        if (!text.isEmpty() && !isStray && !givesWay) {
            entries.put(name, new Entry(place, text));
        }
    }

    private static boolean sets(Flag flag, String text) {
        return !text.isEmpty() && !text.equals(flag.defaultText());
    }

    private String text(Flag flag, String place, JsonNode value) throws ConfigFailure {
        try {
            return ConfigValue.of(flag, value);
        } catch (IllegalArgumentException e) {
            throw wrong(place, String.valueOf(e.getMessage()));
        }
    }

    private static String hint(String place) {
        var known =
                Flags.all().stream()
                        .map(Flag::name)
                        .filter(it -> !NO_KEYS.contains(it))
                        .map(ConfigKeys::placeOf);
        var all = Stream.concat(known, ConfigKeys.places().stream().map(ConfigFile::section));
        return nearest(place, all.toList()).map(": did you mean %s?"::formatted).orElse("");
    }

    /** In a section only the key counts: their long names would make any two look alike. */
    private static Optional<String> nearest(String place, List<String> known) {
        var section = place.substring(0, place.indexOf('.') + 1);
        var keys =
                known.stream()
                        .filter(it -> it.startsWith(section))
                        .map(it -> it.substring(section.length()));
        return Spelling.nearest(place.substring(section.length()), keys.toList());
    }

    private static String section(String place) {
        return place.substring(0, place.indexOf('.'));
    }

    private ConfigFailure wrong(String place, String what) {
        return ConfigFailure.refused("%s: %s: %s".formatted(at(place), place, what));
    }

    private String at(String place) {
        return file + ":" + tree.lineOf(place);
    }
}
