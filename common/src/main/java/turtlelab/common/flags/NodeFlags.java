package turtlelab.common.flags;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The catalog of etcd's flags and our own few. They are defined in {@code flags.txt} under group
 * titles, one {@code name|kind|default|support|help} line each.
 */
public final class NodeFlags {

    private static final String TITLE = "# ";

    /** Marks a flag that lost this prefix in etcd 3.6, and has both names. */
    private static final String RENAMED = "[experimental-]";

    private static final List<Group> GROUPS = read();
    private static final Map<String, NodeFlag> BY_NAME = byName();

    private NodeFlags() {}

    /** A section of the help text. */
    public record Group(String title, List<NodeFlag> flags) {}

    /** In the order of the help text. */
    public static List<Group> groups() {
        return GROUPS;
    }

    /** In the order of the help text. */
    public static Collection<NodeFlag> all() {
        return BY_NAME.values();
    }

    public static Optional<NodeFlag> find(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    /** The flag for a variable such as {@code ETCD_DATA_DIR}. */
    public static Optional<NodeFlag> ofVariable(String variable) {
        if (!variable.startsWith("ETCD_") || !variable.equals(variable.toUpperCase(Locale.ROOT))) {
            return Optional.empty();
        }
        return find(variable.substring(5).toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    private static List<Group> read() {
        var groups = new ArrayList<Group>();
        for (var line : table().lines().toList()) {
            if (line.startsWith(TITLE)) {
                groups.add(new Group(line.substring(TITLE.length()), new ArrayList<>()));
            } else {
                Stream.of("", "experimental-")
                        .map(it -> line.replace(RENAMED, it))
                        .distinct()
                        .forEach(it -> groups.getLast().flags().add(flag(it.split("\\|", -1))));
            }
        }
        return Collections.unmodifiableList(groups);
    }

    private static String table() {
        try (var in = requireNonNull(NodeFlags.class.getResourceAsStream("flags.txt"))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static NodeFlag flag(String[] cells) {
        var support = NodeFlag.Support.valueOf(cells[3]);
        return new NodeFlag(cells[0], FlagKind.valueOf(cells[1]), cells[2], support, cells[4]);
    }

    private static Map<String, NodeFlag> byName() {
        var flags = new LinkedHashMap<String, NodeFlag>();
        for (var group : GROUPS) {
            group.flags().forEach(flag -> flags.put(flag.name(), flag));
        }
        return Collections.unmodifiableMap(flags);
    }
}
