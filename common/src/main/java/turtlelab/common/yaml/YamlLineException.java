package turtlelab.common.yaml;

/** An error at a 1-based line of a YAML file; the caller prepends the file name. */
public final class YamlLineException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int line;

    YamlLineException(int line, String message) {
        super(message);
        this.line = line;
    }

    public int line() {
        return line;
    }
}
