package turtlelab.drivers.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.function.Consumer;

/**
 * A reader that passes lines to a consumer as they arrive. An overlong line is split: after a power
 * loss a log may contain any number of zero bytes.
 */
final class LineSplitter {

    static final int MAX_LINE_LENGTH = 1 << 20;

    private static final int BUFFER = 1 << 13;

    private final Consumer<String> consumer;
    private final StringBuilder line = new StringBuilder();
    private boolean afterReturn;

    LineSplitter(Consumer<String> consumer) {
        this.consumer = consumer;
    }

    /** Reads to the end. */
    void read(InputStream from) throws IOException {
        var text = new InputStreamReader(from, UTF_8);
        var buffer = new char[BUFFER];
        for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
            for (int i = 0; i < count; i++) accept(buffer[i]);
        }
        if (!line.isEmpty()) emit();
    }

    private void accept(char next) {
        if (next == '\n' && afterReturn) {
            afterReturn = false;
            return;
        }
        afterReturn = next == '\r';
        if (next == '\n' || next == '\r') {
            emit();
        } else if (line.append(next).length() == MAX_LINE_LENGTH) {
            emit();
        }
    }

    private void emit() {
        var completed = line.toString();
        line.setLength(0);
        consumer.accept(completed);
    }
}
