package turtlelab.labctl.lab;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import turtlelab.common.text.Printable;

/**
 * A variable of a node's settings file that differs from what the lab gave the node.
 *
 * @param value empty if the line was removed
 * @param labValue empty if the line was added
 */
public record SettingEdit(String variable, Optional<String> value, Optional<String> labValue) {

    /** The differences between two files, by the name of the variable. */
    public static List<SettingEdit> between(NodeConf lab, NodeConf actual) {
        var variables = new TreeSet<>(lab.settings().keySet());
        variables.addAll(actual.settings().keySet());
        return variables.stream()
                .map(it -> new SettingEdit(it, actual.get(it), lab.get(it)))
                .filter(it -> !it.value.equals(it.labValue))
                .toList();
    }

    /** The flag for a variable, or for any other spelling of a flag. */
    public static String flagOf(String name) {
        return name.replaceFirst("^(ETCD_|--)", "").toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String flag() {
        return flagOf(variable);
    }

    /** Whether an error message has the name of this setting, or a value that is too long to be there by chance. */
    public boolean isNamedIn(String error) {
        return error.contains(variable)
                || error.contains("-" + flag())
                || value.filter(it -> it.length() > 5 && error.contains(it)).isPresent();
    }

    /** Both values in one clause, without passwords. */
    public String describe() {
        return "%s is %s (the lab's is %s)".formatted(variable, quote(value), quote(labValue));
    }

    private String quote(Optional<String> text) {
        boolean isSecret = variable.endsWith("_PASSWORD") || variable.endsWith("_USER");
        return text.map(it -> isSecret ? "set" : '"' + Printable.line(it) + '"').orElse("not set");
    }
}
