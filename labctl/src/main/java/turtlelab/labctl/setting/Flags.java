package turtlelab.labctl.setting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import turtlelab.join.base.Spelling;

/**
 * The catalog of etcd 3.4's flags, read from turtled's flag table: one {@code name|kind|default|support|help} line each, under group titles.
 */
final class Flags {

    private static final String TITLE = "# ";
    private static final int HINTS = 3;

    /** Flags of etcd 3.5 that turtled accepts and etcd 3.4.23 rejects. */
    private static final List<String> LATER =
            List.of("backend-bbolt-freelist-type", "tls-min-version", "tls-max-version");

    private static final Map<String, Flag> BY_NAME = read();

    private Flags() {}

    static Collection<Flag> all() {
        return BY_NAME.values();
    }

    /**
 * The user-settable flag of this name.
 * @throws IllegalArgumentException when it is unknown, or reserved by the lab
 */
    static Flag settable(String word) {
        var flag = find(word).orElseThrow(() -> new IllegalArgumentException(unknown(word)));
        OwnAffair.of(flag)
                .ifPresent(
                        affair -> {
                            throw new IllegalArgumentException(
                                    "%s is managed by the lab: %s"
                                            .formatted(flag.name(), affair.reason()));
                        });
        return flag;
    }

    /** The flag of this name, also when it is written as on a command line or as a variable. */
    static Optional<Flag> find(String word) {
        return Optional.ofNullable(BY_NAME.get(plain(word)));
    }

    /**
 * The flag with this name, or with the closest spelling.
 */
    static Optional<Flag> meant(String word) {
        return find(word)
                .or(() -> Spelling.nearest(plain(word), BY_NAME.keySet()).flatMap(Flags::find));
    }

    private static String plain(String word) {
        return word.strip()
                .replaceFirst("^--?", "")
                .replaceFirst("^ETCD_", "")
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
    }

    private static String unknown(String word) {
        var near = String.join(" or ", near(plain(word)));
        return near.isEmpty()
                ? "there is no flag '%s': `turtled --help` lists them".formatted(word)
                : "there is no flag '%s': did you mean %s?".formatted(word, near);
    }

    /**
 * The names that contain this text, or else the closest spelling.
 */
    private static List<String> near(String word) {
        var names = all().stream().filter(Flags::isFree).map(Flag::name).toList();
        var longer = names.stream().filter(name -> name.contains(word)).limit(HINTS).toList();
        return longer.isEmpty() ? Spelling.nearest(word, names).stream().toList() : longer;
    }

    static boolean isFree(Flag flag) {
        return OwnAffair.of(flag).isEmpty();
    }

    private static Map<String, Flag> read() {
        var flags = new LinkedHashMap<String, Flag>();
        var group = "";
        for (var line : table().lines().toList()) {
            if (line.startsWith(TITLE)) {
                group = line.substring(TITLE.length());
            } else {
                var flag = flag(group, line.split("\\|", -1));
                flags.put(flag.name(), flag);
            }
        }
        LATER.forEach(flags::remove);
        return Collections.unmodifiableMap(flags);
    }

    private static Flag flag(String group, String... cells) {
        return new Flag(
                cells[0], group, cells[1], Form.of(cells[0], cells[1]), cells[3].equals("WORKS"));
    }

    private static String table() {
        try (var in = requireNonNull(Flags.class.getResourceAsStream("flags.txt"))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
