package turtlelab.judge.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/**
 * A history file written by {@link HistoryWriter}. CRLF and a byte order mark are tolerated.
 */
public record HistoryFile(Path file) implements History {

    private static final int LONGEST_LINE = 16 << 20;
    private static final byte[] MARK = "\uFEFF".getBytes(UTF_8);
    private static final byte[] BEGIN =
            "{\"is\":\"begin\",\"format\":%d,".formatted(Line.Begin.FORMAT).getBytes(UTF_8);
    private static final byte[] OPERATION = "{\"is\":\"op\"".getBytes(UTF_8);
    private static final byte[] END = "{\"is\":\"end\"".getBytes(UTF_8);

    /**
 * Thrown if the file differs from what was recorded; the message names the line.
 */
    public static final class Damaged extends IOException {
        private static final long serialVersionUID = 1;

        Damaged(Path file, int line, String what) {
            super("%s:%d: %s".formatted(file, line, what));
        }
    }

    @Override
    public void read(Wanted wanted, ObjIntConsumer<Line> reader) throws IOException {
        try (var in = Files.newInputStream(file)) {
            new Pass(wanted, reader).over(in);
        }
    }

    private final class Pass {
        private final Wanted wanted;
        private final Parsing parsing;
        private final Seal seal = new Seal();
        private final byte[] text = new byte[LONGEST_LINE];
        private int number;
        private boolean ended;

        Pass(Wanted wanted, ObjIntConsumer<Line> reader) {
            this.wanted = wanted;
            this.parsing = new Parsing(file, reader);
        }

        void over(InputStream in) throws IOException {
            int rest = 0;
            for (int read; (read = in.readNBytes(text, rest, text.length - rest)) > 0; ) {
                rest = takeLines(rest + read);
            }
            if (rest > 0) {
                take(0, rest);
            }
            parsing.finish();
            if (!ended) {
                throw new Damaged(
                        file,
                        number + 1,
                        "the history is truncated here; only a complete one can be checked");
            }
        }

        /**
 * Moves the incomplete last line to the start of the buffer, and returns its length.
 */
        private int takeLines(int length) throws IOException {
            int from = number == 0 && has(0, length, MARK) ? MARK.length : 0;
            for (int i = from; i < length; i++) {
                if (text[i] == '\n') {
                    take(from, i > from && text[i - 1] == '\r' ? i - 1 : i);
                    from = i + 1;
                }
            }
            System.arraycopy(text, from, text, 0, length - from);
            return length - from;
        }

        private void take(int from, int to) throws IOException {
            if (++number == 1 && !has(from, to, BEGIN)) {
                throw new Damaged(
                        file, 1, "not a history recorded by this version of `labctl check`");
            }
            if (from == to) {
                return;
            }
            if (!seal.holds(text, from, to)) {
                throw new Damaged(
                        file,
                        number,
                        "this line was changed or truncated, or one is missing before it; check the file as it was recorded");
            }
            ended = has(from, to, END);
            if (wanted.is(number, has(from, to, OPERATION))) {
                parsing.add(number, text, from, to);
            }
        }

        private boolean has(int from, int to, byte[] start) {
            return to - from >= start.length
                    && Arrays.equals(text, from, from + start.length, start, 0, start.length);
        }
    }
}
