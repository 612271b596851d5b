package turtlelab.labctl.setting;

import java.util.Locale;
import turtlelab.common.flags.FlagKind;

/**
 * One of etcd's flags.
 *
 * @param group its section in the help
 * @param kind the type of its value in the flag table
 * @param hasEffect whether turtled implements it
 */
record EtcdFlag(String name, String group, FlagKind kind, FlagFormat format, boolean hasEffect) {

    /** The name in the environment and in a node's settings file. */
    String variable() {
        return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /**
     * Converts this text to the form that etcd accepts.
     *
     * @throws IllegalArgumentException when it is invalid
     */
    String value(String text) {
        return format.parser().apply(text).orElseThrow(() -> new IllegalArgumentException(errorMessage(text)));
    }

    private String errorMessage(String text) {
        var what = text.isEmpty() ? "no value" : "'%s' is invalid".formatted(text);
        return "%s: use %s".formatted(what, format.examples());
    }
}
