package turtlelab.node.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;

/** The lines that this JVM logs until it is closed. */
public final class CapturedLog implements AutoCloseable {
    private final PrintStream original = System.err;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    public CapturedLog() {
        System.setErr(new PrintStream(bytes, true, UTF_8));
    }

    public List<String> linesWith(String text) {
        return bytes.toString(UTF_8).lines().filter(it -> it.contains(text)).toList();
    }

    @Override
    public void close() {
        System.setErr(original);
    }
}
