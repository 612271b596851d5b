package turtlelab.labctl.render;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;

/** A writer that passes text to a stream as strings instead of encoding it to bytes. */
public final class PrintStreamWriter extends Writer {

    private final PrintStream stream;

    private PrintStreamWriter(PrintStream stream) {
        this.stream = stream;
    }

    /** A writer that prints on this stream. */
    public static PrintWriter on(PrintStream stream) {
        return new PrintWriter(new PrintStreamWriter(stream), true);
    }

    @Override
    public void write(char[] chars, int offset, int length) {
        stream.print(new String(chars, offset, length));
    }

    @Override
    public void flush() {
        stream.flush();
    }

    @Override
    public void close() {
        stream.close();
    }
}
