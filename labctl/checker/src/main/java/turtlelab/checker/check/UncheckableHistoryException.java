package turtlelab.checker.check;

/** Thrown for a history that breaks the checker's assumptions, so that no verdict is sound. */
public final class UncheckableHistoryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int line;

    UncheckableHistoryException(int line, String reason) {
        super("this history cannot be checked: " + reason);
        this.line = line;
    }

    public int line() {
        return line;
    }
}
