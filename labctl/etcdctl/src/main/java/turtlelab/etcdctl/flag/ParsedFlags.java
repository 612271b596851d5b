package turtlelab.etcdctl.flag;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.text.GoDuration;
import turtlelab.common.text.GoText;

/** A parsed command line: validated flag values and positional arguments. */
public final class ParsedFlags {

    private final Map<String, String> values = new HashMap<>();
    private final List<String> args = new ArrayList<>();

    void put(FlagSpec flag, String value) {
        if (flag.kind() == FlagSpec.Kind.TEXTS) {
            values.merge(flag.name(), value, (before, added) -> before + "," + added);
        } else {
            values.put(flag.name(), value);
        }
    }

    void add(String arg) {
        args.add(arg);
    }

    /** The positional arguments. */
    public List<String> args() {
        return List.copyOf(args);
    }

    /** Returns a copy with other positional arguments. */
    public ParsedFlags withArgs(List<String> others) {
        var flags = new ParsedFlags();
        flags.values.putAll(values);
        flags.args.addAll(others);
        return flags;
    }

    /** Sets a default, such as one from the environment, unless the flag was given. */
    public void putIfAbsent(String name, String value) {
        values.putIfAbsent(name, value);
    }

    /** The values by the long names of their flags. */
    public Map<String, String> values() {
        return Map.copyOf(values);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    public Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name));
    }

    public String text(String name, String otherwise) {
        return values.getOrDefault(name, otherwise);
    }

    /** Whether a switch is on. */
    public boolean isOn(String name) {
        return isOn(name, false);
    }

    /** Whether a switch is on, with a default. */
    public boolean isOn(String name, boolean otherwise) {
        var value = values.get(name);
        return value == null ? otherwise : GoText.parseBool(value).orElse(otherwise);
    }

    public long number(String name, long otherwise) {
        var value = values.get(name);
        return value == null ? otherwise : GoText.parseInt(value).orElseThrow();
    }

    public Duration duration(String name, Duration otherwise) {
        return text(name).flatMap(GoDuration::parse).orElse(otherwise);
    }
}
