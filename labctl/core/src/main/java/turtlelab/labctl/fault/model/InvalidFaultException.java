package turtlelab.labctl.fault.model;

import java.util.Collection;
import turtlelab.common.base.Spelling;
import turtlelab.drivers.exec.LabException;

/** An exception for an invalid fault specification. */
public final class InvalidFaultException extends LabException {
    private static final long serialVersionUID = 1;

    public InvalidFaultException(String message) {
        super(LabException.Kind.CONFIGURATION, message);
    }

    /**
     * Returns the known value with this name.
     *
     * @param what the category, such as "node"
     * @throws InvalidFaultException suggesting the nearest name, or else listing all
     */
    public static <T> T oneOf(String what, String word, Collection<T> known) {
        var names = known.stream().map(String::valueOf).toList();
        var fix = Spelling.nearest(word, names)
                .map("did you mean '%s'?"::formatted)
                .orElse("use one of " + String.join(", ", names));
        return known.stream()
                .filter(it -> String.valueOf(it).equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new InvalidFaultException("there is no %s '%s': %s".formatted(what, word, fix)));
    }
}
