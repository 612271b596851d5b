package turtlelab.common.flags;

import java.util.Locale;

/**
 * One of etcd's flags.
 *
 * @param name without dashes, such as {@code data-dir}
 * @param defaultText in the form a user would write
 */
public record NodeFlag(String name, FlagKind kind, String defaultText, Support support, String help) {
    /** How far the node supports a flag. */
    public enum Support {
        /** It means what it means in etcd. */
        WORKS,
        /** Accepted with a warning, since ignoring it is harmless. */
        IGNORED,
        /** Rejected when set, since ignoring it would not give the requested behaviour. */
        REFUSED
    }

    /** The name in the environment and in files: {@code ETCD_DATA_DIR}. */
    public String variable() {
        return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
