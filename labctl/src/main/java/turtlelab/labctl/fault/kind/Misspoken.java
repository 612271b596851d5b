package turtlelab.labctl.fault.kind;

import java.util.Collection;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Spelling;

/**
 * An exception for an invalid fault specification.
 */
public final class Misspoken extends LabFailure {
    private static final long serialVersionUID = 1;

    public Misspoken(String message) {
        super(LabFailure.Kind.CONFIGURATION, message);
    }

    /**
 * Returns the known value with this name.
 * @param what the category, such as "node"
 * @throws Misspoken suggesting the nearest name, or else listing all
 */
    public static <T> T oneOf(String what, String word, Collection<T> known) {
        var words = known.stream().map(String::valueOf).toList();
        var cure =
                Spelling.nearest(word, words)
                        .map("did you mean '%s'?"::formatted)
                        .orElse("use one of " + String.join(", ", words));
        return known.stream()
                .filter(it -> String.valueOf(it).equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(
                        () -> new Misspoken("there is no %s '%s': %s".formatted(what, word, cure)));
    }
}
