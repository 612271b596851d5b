package turtlelab.labctl.setting;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.Spelling;
import turtlelab.common.flags.NodeFlag;
import turtlelab.common.flags.NodeFlags;

/** The flags that a lab's settings may name. */
final class EtcdFlags {

    private static final int MAX_SUGGESTIONS = 3;

    private static final Map<String, EtcdFlag> BY_NAME = read();

    private EtcdFlags() {}

    static Collection<EtcdFlag> all() {
        return BY_NAME.values();
    }

    /**
     * The user-settable flag of this name.
     *
     * @throws IllegalArgumentException when it is unknown, or reserved by the lab
     */
    static EtcdFlag settable(String input) {
        var flag = find(input).orElseThrow(() -> new IllegalArgumentException(unknown(input)));
        ReservedFlags.of(flag).ifPresent(reserved -> {
            throw new IllegalArgumentException(
                    "%s is managed by the lab: %s".formatted(flag.name(), reserved.reason()));
        });
        return flag;
    }

    /** The flag of this name, also when it is written as on a command line or as a variable. */
    static Optional<EtcdFlag> find(String input) {
        return Optional.ofNullable(BY_NAME.get(normalize(input)));
    }

    /** The flag with this name, or with the closest spelling. */
    static Optional<EtcdFlag> closest(String input) {
        return find(input)
                .or(() -> Spelling.nearest(normalize(input), BY_NAME.keySet()).flatMap(EtcdFlags::find));
    }

    private static String normalize(String input) {
        return input.strip()
                .replaceFirst("^--?", "")
                .replaceFirst("^ETCD_", "")
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
    }

    private static String unknown(String input) {
        var suggestions = String.join(" or ", suggestions(normalize(input)));
        return suggestions.isEmpty()
                ? "there is no flag '%s': `turtled --help` lists them".formatted(input)
                : "there is no flag '%s': did you mean %s?".formatted(input, suggestions);
    }

    /** The names that contain this text, or else the closest spelling. */
    private static List<String> suggestions(String input) {
        var names =
                all().stream().filter(EtcdFlags::isSettable).map(EtcdFlag::name).toList();
        var longer = names.stream()
                .filter(name -> name.contains(input))
                .limit(MAX_SUGGESTIONS)
                .toList();
        return longer.isEmpty() ? Spelling.nearest(input, names).stream().toList() : longer;
    }

    static boolean isSettable(EtcdFlag flag) {
        return ReservedFlags.of(flag).isEmpty();
    }

    private static Map<String, EtcdFlag> read() {
        var flags = new LinkedHashMap<String, EtcdFlag>();
        for (var group : NodeFlags.groups()) {
            for (var it : group.flags()) {
                flags.put(
                        it.name(),
                        new EtcdFlag(
                                it.name(),
                                group.title(),
                                it.kind(),
                                FlagFormat.of(it.name(), it.kind()),
                                it.support() == NodeFlag.Support.WORKS));
            }
        }

        return Collections.unmodifiableMap(flags);
    }
}
