package turtlelab.drivers.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.function.Consumer;

/**
 * A reader that passes lines to a consumer as they arrive. An overlong line is split: after a power loss a log may contain any number of zero bytes.
 */
final class Lines {

    static final int LONGEST = 1 << 20;

    private static final int BUFFER = 1 << 13;

    private final Consumer<String> reader;
    private final StringBuilder line = new StringBuilder();
    private boolean afterReturn;

    Lines(Consumer<String> reader) {
        this.reader = reader;
    }

    /** Reads to the end. */
    void read(InputStream from) throws IOException {
        var text = new InputStreamReader(from, UTF_8);
        var some = new char[BUFFER];
        for (int count = text.read(some); count >= 0; count = text.read(some)) {
            for (int i = 0; i < count; i++) take(some[i]);
        }
        if (!line.isEmpty()) handOn();
    }

    private void take(char next) {
        if (next == '\n' && afterReturn) {
            afterReturn = false;
            return;
        }
        afterReturn = next == '\r';
        if (next == '\n' || next == '\r') {
            handOn();
        } else if (line.append(next).length() == LONGEST) {
            handOn();
        }
    }

    private void handOn() {
        var whole = line.toString();
        line.setLength(0);
        reader.accept(whole);
    }
}
