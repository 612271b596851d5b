package turtlelab.join.yaml;

/** What is wrong at a line, counted from 1; the file's name is put before it. */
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
