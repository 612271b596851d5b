package turtlelab.labctl.setting;

import java.util.Locale;

/**
 * One of etcd's flags.
 *
 * @param group under which title the help tells it
 * @param kind of its value, as the table of flags has it
 * @param hasEffect whether turtled does anything by it
 */
record Flag(String name, String group, String kind, Form form, boolean hasEffect) {

    /** The name in the environment and in a node's file of settings. */
    String variable() {
        return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /**
     * What etcd takes for this text.
     *
     * @throws IllegalArgumentException when it makes no sense
     */
    String value(String text) {
        return form.reading()
                .apply(text)
                .orElseThrow(() -> new IllegalArgumentException(complaint(text)));
    }

    private String complaint(String text) {
        var what = text.isEmpty() ? "no value" : "'%s' makes no sense".formatted(text);
        return "%s: use %s".formatted(what, form.use());
    }
}
