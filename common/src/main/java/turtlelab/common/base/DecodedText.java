package turtlelab.common.base;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * The text of a user's file, decoded from UTF-8 with or without a byte order mark, UTF-16 or a
 * Windows code page, with line endings normalized to line feeds.
 *
 * @param encodingKnown whether the encoding is certain; otherwise non-ASCII characters are a guess
 */
public record DecodedText(String text, boolean encodingKnown) {

    /** Larger than any hand-written file. */
    static final int MAX_BYTES = 1 << 20;

    private static final String BOM = "\uFEFF";
    private static final byte[] UTF_8_BOM = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    /** Thrown when a file cannot be read as text; the message is meant for the user. */
    public static final class UnreadableException extends IOException {
        private static final long serialVersionUID = 1;

        private UnreadableException(Path file, String why) {
            super("cannot read %s: %s".formatted(file, why));
        }
    }

    /**
     * Reads a file.
     *
     * @throws UnreadableException when it cannot be read or holds no text
     */
    public static DecodedText read(Path file) throws UnreadableException {
        if (Files.isDirectory(file)) {
            throw new UnreadableException(file, "it is a folder");
        }
        byte[] bytes;
        try (var in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (IOException e) {
            throw new UnreadableException(file, IoErrors.describe(e));
        }
        if (bytes.length > MAX_BYTES) {
            throw new UnreadableException(file, "it is longer than 1 MiB, so probably the wrong file");
        }
        return of(bytes)
                .orElseThrow(() -> new UnreadableException(file, "it is not a text file; save it as UTF-8 text"));
    }

    /** The text in these bytes, if there is one. */
    static Optional<DecodedText> of(byte[] bytes) {
        var wide = detectUtf16(bytes);
        if (wide.isPresent()) {
            return decode(bytes, wide.get())
                    .filter(text -> text.indexOf('\0') < 0)
                    .map(text -> normalize(text, true));
        }
        if (hasZero(bytes, 0) || hasZero(bytes, 1)) {
            return Optional.empty();
        }
        return decode(bytes, StandardCharsets.UTF_8)
                .map(text -> normalize(text, true))
                .or(() -> Optional.of(normalize(guess(bytes), false)));
    }

    /**
     * Whether this part of the text was certainly decoded correctly. With an unknown encoding only
     * ASCII is, since code pages differ in the other bytes.
     */
    public boolean isReliable(String part) {
        return encodingKnown || part.chars().allMatch(letter -> letter < 0x80);
    }

    /** Detects UTF-16 by its byte order mark, or by the zero byte of each ASCII character. */
    private static Optional<Charset> detectUtf16(byte[] bytes) {
        boolean even = hasZero(bytes, 0);
        boolean odd = hasZero(bytes, 1);
        if (begins(bytes, 0xFE, 0xFF) || (even && !odd)) {
            return Optional.of(StandardCharsets.UTF_16BE);
        }
        return begins(bytes, 0xFF, 0xFE) || (odd && !even) ? Optional.of(StandardCharsets.UTF_16LE) : Optional.empty();
    }

    private static boolean begins(byte[] bytes, int first, int second) {
        return bytes.length >= 2 && bytes[0] == (byte) first && bytes[1] == (byte) second;
    }

    /** Whether there is a zero byte at an even (0) or odd (1) offset. */
    private static boolean hasZero(byte[] bytes, int first) {
        for (int i = first; i < bytes.length; i += 2) {
            if (bytes[i] == 0) {
                return true;
            }
        }
        return false;
    }

    private static Optional<String> decode(byte[] bytes, Charset charset) {
        try {
            return Optional.of(
                    charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }

    /** Decodes with the most common legacy code page; they all agree on quotes and dashes. */
    private static String guess(byte[] bytes) {
        boolean marked = bytes.length > 3 && Arrays.equals(bytes, 0, 3, UTF_8_BOM, 0, 3);
        int start = marked ? UTF_8_BOM.length : 0;
        return new String(bytes, start, bytes.length - start, Charset.forName("windows-1252"));
    }

    private static DecodedText normalize(String text, boolean encodingKnown) {
        var lines = text.replace(BOM, "").replace("\r\n", "\n").replace('\r', '\n');
        return new DecodedText(lines, encodingKnown);
    }
}
