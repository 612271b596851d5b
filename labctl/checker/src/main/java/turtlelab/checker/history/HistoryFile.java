package turtlelab.checker.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/** A history file written by {@link HistoryWriter}. CRLF and a byte order mark are tolerated. */
public record HistoryFile(Path file) implements History {

    private static final int MAX_LINE_BYTES = 16 << 20;
    private static final byte[] BOM = "\uFEFF".getBytes(UTF_8);
    private static final List<byte[]> BEGINS = IntStream.rangeClosed(1, HistoryLine.Begin.FORMAT)
            .mapToObj(it -> "{\"is\":\"begin\",\"format\":%d,".formatted(it).getBytes(UTF_8))
            .toList();
    private static final byte[] WATCH = "{\"is\":\"watch\"".getBytes(UTF_8);
    private static final byte[] OPERATION = "{\"is\":\"op\"".getBytes(UTF_8);
    private static final byte[] END = "{\"is\":\"end\"".getBytes(UTF_8);

    /** Thrown if the file differs from what was recorded; the message names the line. */
    public static final class CorruptException extends IOException {
        private static final long serialVersionUID = 1;

        CorruptException(Path file, int line, String message) {
            super("%s:%d: %s".formatted(file, line, message));
        }
    }

    @Override
    public void read(LineFilter filter, ObjIntConsumer<HistoryLine> reader) throws IOException {
        try (var in = Files.newInputStream(file)) {
            new Scan(filter, reader).readAll(in);
        }
    }

    private final class Scan {
        private final LineFilter filter;
        private final HistoryParser parser;
        private final RunningChecksum checksum = new RunningChecksum();
        private final byte[] text = new byte[MAX_LINE_BYTES];
        private int number;
        private boolean ended;

        Scan(LineFilter filter, ObjIntConsumer<HistoryLine> reader) {
            this.filter = filter;
            this.parser = new HistoryParser(file, reader);
        }

        void readAll(InputStream in) throws IOException {
            int rest = 0;
            for (int read; (read = in.readNBytes(text, rest, text.length - rest)) > 0; ) {
                rest = processLines(rest + read);
            }
            if (rest > 0) {
                processLine(0, rest);
            }
            parser.finish();
            if (!ended) {
                throw new CorruptException(
                        file, number + 1, "the history is truncated here; only a complete one can be checked");
            }
        }

        /** Moves the incomplete last line to the start of the buffer, and returns its length. */
        private int processLines(int length) throws IOException {
            int from = number == 0 && startsWith(0, length, BOM) ? BOM.length : 0;
            for (int i = from; i < length; i++) {
                if (text[i] == '\n') {
                    processLine(from, i > from && text[i - 1] == '\r' ? i - 1 : i);
                    from = i + 1;
                }
            }
            System.arraycopy(text, from, text, 0, length - from);
            return length - from;
        }

        private void processLine(int from, int to) throws IOException {
            if (++number == 1 && BEGINS.stream().noneMatch(it -> startsWith(from, to, it))) {
                throw new CorruptException(file, 1, "not a history recorded by this version of `labctl check`");
            }
            if (from == to) {
                return;
            }
            if (!checksum.verify(text, from, to)) {
                throw new CorruptException(
                        file,
                        number,
                        "this line was changed or truncated, or one is missing before it;"
                                + " check the file as it was recorded");
            }
            ended = startsWith(from, to, END);
            if (filter.accepts(number, startsWith(from, to, OPERATION) || startsWith(from, to, WATCH))) {
                parser.add(number, text, from, to);
            }
        }

        private boolean startsWith(int from, int to, byte[] start) {
            return to - from >= start.length && Arrays.equals(text, from, from + start.length, start, 0, start.length);
        }
    }
}
