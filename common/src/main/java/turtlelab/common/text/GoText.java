package turtlelab.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import java.io.ByteArrayOutputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PrimitiveIterator.OfInt;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Go-compatible quoting and parsing. */
public final class GoText {

    private static final char BELL = 7;
    private static final char VERTICAL_TAB = 11;
    private static final int BYTE = 0xff;
    private static final int HEX = 16;
    private static final int MAX_CHAR_BYTES = 4;
    private static final int REPLACEMENT = 0xfffd;
    private static final int SPACE = 0x20;
    private static final int DELETE = 0x7f;
    private static final int LINE_SEPARATOR = 0x2028;
    private static final int PARAGRAPH_SEPARATOR = 0x2029;

    private static final Pattern INTEGER = Pattern.compile("([+-]?)(?:(0[xbo]?)_?)?([0-9a-f]++(?:_[0-9a-f]++)*+)");

    private static final Pattern LITERAL_PART =
            Pattern.compile("(?s)[^\\\\]++|\\\\(x\\p{XDigit}{2}|u\\p{XDigit}{4}|[0-3][0-7]{2}|\\p{ASCII})?");

    private GoText() {}

    /** A JSON text; HTML's special characters are escaped too. */
    public static String json(String text) {
        var quoted = new StringBuilder("\"");
        for (OfInt points = text.codePoints().iterator(); points.hasNext(); ) {
            int point = points.nextInt();
            switch (point) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                case '<', '>', '&', LINE_SEPARATOR, PARAGRAPH_SEPARATOR -> quoted.append("\\u%04x".formatted(point));
                default -> {
                    if (point < SPACE) quoted.append("\\u%04x".formatted(point));
                    else quoted.appendCodePoint(point);
                }
            }
        }
        return quoted.append('"').toString();
    }

    /** A text in Go's own quotes, what {@code %q} writes. */
    public static String quoted(String text) {
        return quoted(text.getBytes(UTF_8));
    }

    /** Quotes bytes as Go does; invalid UTF-8 is escaped byte by byte. */
    public static String quoted(byte[] bytes) {
        var quoted = new StringBuilder("\"");
        for (int i = 0; i < bytes.length; ) {
            int length = length(bytes, i);
            if (length == 0) {
                quoted.append("\\x%02x".formatted(bytes[i] & BYTE));
                i++;
            } else {
                append(new String(bytes, i, length, UTF_8).codePointAt(0), quoted);
                i += length;
            }
        }
        return quoted.append('"').toString();
    }

    private static void append(int point, StringBuilder quoted) {
        switch (point) {
            case '"' -> quoted.append("\\\"");
            case '\\' -> quoted.append("\\\\");
            case '\n' -> quoted.append("\\n");
            case '\r' -> quoted.append("\\r");
            case '\t' -> quoted.append("\\t");
            case BELL -> quoted.append("\\a");
            case '\b' -> quoted.append("\\b");
            case '\f' -> quoted.append("\\f");
            case VERTICAL_TAB -> quoted.append("\\v");
            default -> {
                if (point < SPACE || point == DELETE) quoted.append("\\x%02x".formatted(point));
                else if (Character.isISOControl(point)) quoted.append("\\u%04x".formatted(point));
                else quoted.appendCodePoint(point);
            }
        }
    }

    /** Returns the length of the UTF-8 character here; 0 if invalid. */
    private static int length(byte[] bytes, int at) {
        for (int length = 1; length <= MAX_CHAR_BYTES && at + length <= bytes.length; length++) {
            var text = new String(bytes, at, length, UTF_8);
            boolean isWhole = text.codePointCount(0, text.length()) == 1;
            if (isWhole && text.codePointAt(0) != REPLACEMENT) return length;
        }
        return 0;
    }

    /**
     * Unescapes a Go string literal.
     *
     * @param inner the text between the quotes
     * @throws IllegalArgumentException if the bytes are not UTF-8
     */
    public static String unquoted(String inner) {
        var bytes = new ByteArrayOutputStream();
        for (var part :
                LITERAL_PART.matcher(inner).results().map(MatchResult::group).toList()) {
            if (!part.startsWith("\\") || part.length() == 1) {
                bytes.writeBytes(part.getBytes(UTF_8));
            } else if (part.length() == 2) {
                bytes.writeBytes(String.valueOf(control(part.charAt(1))).getBytes(UTF_8));
            } else if (part.charAt(1) == 'u') {
                bytes.writeBytes(Character.toString(Integer.parseInt(part.substring(2), HEX))
                        .getBytes(UTF_8));
            } else {
                bytes.write(
                        part.charAt(1) == 'x'
                                ? Integer.parseInt(part.substring(2), HEX)
                                : Integer.parseInt(part.substring(1), 8));
            }
        }
        if (!Utf8.isWellFormed(bytes.toByteArray())) {
            throw new IllegalArgumentException("the bytes of \"" + inner + "\" are not UTF-8");
        }
        return bytes.toString(UTF_8);
    }

    private static char control(char letter) {
        return switch (letter) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'a' -> BELL;
            case 'v' -> VERTICAL_TAB;
            default -> letter;
        };
    }

    /** Parses a Go boolean; empty if invalid. */
    public static Optional<Boolean> parseBool(String arg) {
        return switch (arg) {
            case "1", "t", "T", "true", "True", "TRUE" -> Optional.of(true);
            case "0", "f", "F", "false", "False", "FALSE" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Parses an integer as Go's flags do: with a sign, a base prefix or underscores. */
    public static OptionalLong parseInt(String text) {
        var parts = INTEGER.matcher(text.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            return OptionalLong.empty();
        }
        int radix = switch (Objects.requireNonNullElse(parts.group(2), "")) {
            case "0x" -> HEX;
            case "0b" -> 2;
            case "0o", "0" -> 8;
            default -> 10;
        };
        try {
            return OptionalLong.of(
                    Long.parseLong(parts.group(1) + parts.group(3).replace("_", ""), radix));
        } catch (NumberFormatException _) {
            return OptionalLong.empty();
        }
    }
}
