package turtlelab.join.yaml;

/**
 * An error at a 1-based line of a YAML file; the caller prepends the file name.
 */
public final class Mistake extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int line;

    Mistake(int line, String what) {
        super(what);
        this.line = line;
    }

    public int line() {
        return line;
    }
}
