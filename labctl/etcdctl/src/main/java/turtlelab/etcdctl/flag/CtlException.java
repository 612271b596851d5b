package turtlelab.etcdctl.flag;

/** Thrown to end a command with an exit code and verbatim text for stderr. */
public final class CtlException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int exitCode;

    /**
     * Creates the exception.
     *
     * @param text for stderr; may have several lines, or be empty if already printed
     */
    public CtlException(int exitCode, String text) {
        super(text);
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }

    public String text() {
        var text = getMessage();
        return text == null ? "" : text;
    }
}
