package turtlelab.labctl.setting;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The user's etcd flags for a lab's nodes, in addition to those that the lab sets. Each value is
 * valid on its own.
 *
 * @param written values as the user wrote them, keyed by flag for all nodes ({@code log-level}) or
 *     by node and flag for one ({@code turtle2:log-level})
 */
@JsonDeserialize(using = SettingsDeserializer.class)
public record LabSettings(@JsonValue Map<String, String> written) {

    /** All defaults. */
    public static final LabSettings NONE = new LabSettings(Map.of());

    private static final String SEPARATOR = ":";

    /**
     * Validates each setting.
     *
     * @throws IllegalArgumentException when a flag is unknown or reserved, or its value is invalid
     */
    public LabSettings {
        var checked = new LinkedHashMap<String, String>();
        written.forEach((key, text) -> {
            var value = text.strip();
            flag(key).value(value);
            checked.put(normalize(key), value);
        });
        written = Collections.unmodifiableMap(checked);
    }

    private static String normalize(String key) {
        return node(key) + flag(key).name();
    }

    /** The key's node prefix including the colon; empty if it applies to all nodes. */
    private static String node(String key) {
        return key.substring(0, key.indexOf(SEPARATOR) + 1);
    }

    private static EtcdFlag flag(String key) {
        return EtcdFlags.settable(key.substring(node(key).length()));
    }

    /**
     * A copy with this flag set, or unset if the value is blank.
     *
     * @throws IllegalArgumentException as the constructor does
     */
    public LabSettings with(String key, String value) {
        var all = new LinkedHashMap<>(written);
        all.remove(normalize(key));
        if (!value.isBlank()) {
            all.put(key, value);
        }
        return new LabSettings(all);
    }

    /** A copy with a node's own settings from the lab file added, for that node only. */
    public LabSettings with(String node, LabSettings own) {
        var all = new LinkedHashMap<>(written);
        own.written.forEach((flag, value) -> all.put(node + SEPARATOR + flag, value));
        return new LabSettings(all);
    }

    /** A copy without the settings that only this node has. */
    public LabSettings without(String node) {
        var all = new LinkedHashMap<>(written);
        all.keySet().removeIf(key -> key.startsWith(node + SEPARATOR));
        return new LabSettings(all);
    }

    /** The effective settings of this node: its own override the lab-wide ones. */
    public LabSettings of(String node) {
        var all = new LinkedHashMap<>(written);
        all.keySet().removeIf(key -> key.contains(SEPARATOR));
        var prefix = node + SEPARATOR;
        written.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                all.put(key.substring(prefix.length()), value);
            }
        });
        return new LabSettings(all);
    }

    public boolean isEmpty() {
        return written.isEmpty();
    }

    /** The settings as written to this node's file: etcd's variables, in etcd's units. */
    public Map<String, String> variables(String node) {
        var variables = new LinkedHashMap<String, String>();
        of(node).written.forEach((key, text) -> {
            var flag = flag(key);
            variables.put(flag.variable(), flag.value(text));
        });
        return Collections.unmodifiableMap(variables);
    }

    /**
     * Checks that this node can start with its effective settings.
     *
     * @throws IllegalArgumentException when etcd rejects the combination
     */
    public void check(String node) {
        FlagConflicts.find(variables(node)).ifPresent(why -> {
            throw new IllegalArgumentException(why);
        });
    }

    /**
     * The settable flags among a node's variables. Where these settings ask for the same value, it
     * is spelled as it was written: {@code 16M}.
     */
    public Map<String, String> flagsIn(Map<String, String> variables, String node) {
        var wanted = variables(node);
        var spelled = of(node).written;
        var flags = new LinkedHashMap<String, String>();
        for (var variable : variables.entrySet()) {
            var value = variable.getValue();
            boolean isWanted = value.equals(wanted.get(variable.getKey()));
            EtcdFlags.find(variable.getKey())
                    .filter(EtcdFlags::isSettable)
                    .map(EtcdFlag::name)
                    .ifPresent(name -> flags.put(name, isWanted ? spelled.getOrDefault(name, value) : value));
        }
        return flags;
    }

    /** The flags set here that turtled accepts but ignores. */
    public Stream<String> ignoredByTurtled() {
        return written.keySet().stream()
                .map(LabSettings::flag)
                .filter(flag -> !flag.hasEffect())
                .map(EtcdFlag::name)
                .distinct();
    }

    /** In command-line form: {@code quota-backend-bytes=16M turtle2:log-level=debug}. */
    @Override
    public String toString() {
        return written.entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue())
                .collect(joining(" "));
    }
}
