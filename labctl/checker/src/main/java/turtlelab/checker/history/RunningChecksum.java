package turtlelab.checker.history;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * A checksum of the history so far, stored as the last field of each line. It detects the first
 * changed, lost or moved line, but not deliberate forgery.
 */
final class RunningChecksum {

    static final int LENGTH = ",\"sum\":\"12345678\"}".length();

    private final CRC32C sum = new CRC32C();

    /** The bytes that replace the closing brace of the next line. */
    byte[] suffixFor(byte[] line) {
        return next(line, 0, line.length - 1);
    }

    /** Whether the next line has the expected checksum. */
    boolean verify(byte[] text, int from, int to) {
        int suffix = to - LENGTH;
        return suffix > from && Arrays.equals(next(text, from, suffix), 0, LENGTH, text, suffix, to);
    }

    private byte[] next(byte[] text, int from, int to) {
        sum.update(text, from, to - from);
        return (",\"sum\":\"" + HexFormat.of().toHexDigits((int) sum.getValue()) + "\"}").getBytes(US_ASCII);
    }
}
