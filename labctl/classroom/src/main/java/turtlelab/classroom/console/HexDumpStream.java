package turtlelab.classroom.console;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** The command box's {@code hexdump -C}. It must get a command's bytes before they are decoded into lines of text. */
final class HexDumpStream extends OutputStream {
    private static final int ROW_LENGTH = 16;

    private final OutputStream next;
    private final ByteArrayOutputStream row = new ByteArrayOutputStream();
    private long offset;

    HexDumpStream(OutputStream next) {
        this.next = next;
    }

    @Override
    public synchronized void write(int value) throws IOException {
        row.write(value);
        if (row.size() == ROW_LENGTH) {
            writeRow();
        }
    }

    private void writeRow() throws IOException {
        var bytes = row.toByteArray();
        var hex = new StringBuilder();
        var text = new StringBuilder();
        for (int i = 0; i < bytes.length; i++) {
            hex.append(i % 8 == 0 ? "  " : " ").append("%02x".formatted(bytes[i]));
            text.append(bytes[i] >= ' ' && bytes[i] <= '~' ? (char) bytes[i] : '.');
        }
        next.write("%08x%-50s  |%s|\n".formatted(offset, hex, text).getBytes(US_ASCII));
        offset += bytes.length;
        row.reset();
    }

    @Override
    public synchronized void close() throws IOException {
        if (row.size() > 0) {
            writeRow();
        }
        if (offset > 0) {
            next.write("%08x\n".formatted(offset).getBytes(US_ASCII));
        }
        next.close();
    }
}
