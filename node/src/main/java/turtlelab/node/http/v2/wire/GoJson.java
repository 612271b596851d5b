package turtlelab.node.http.v2.wire;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A JSON writer that imitates Go's {@code encoding/json}: fields in the given order, HTML escaped.
 */
public final class GoJson {
    private static final String HEX = "0123456789abcdef";
    private static final int PART_CHARS = 16 << 10;

    private final StringBuilder text = new StringBuilder();
    private boolean first = true;
    private final @Nullable Consumer<String> overflow;

    /** A writer that keeps all its text. */
    public GoJson() {
        this(null);
    }

    /** A writer that passes long text on in parts; {@link #toString} is then the rest. */
    GoJson(@Nullable Consumer<String> overflow) {
        this.overflow = overflow;
    }

    /** Opens an object; {@link #end} closes it. */
    public GoJson begin() {
        text.append('{');
        first = true;
        return this;
    }

    public GoJson end() {
        text.append('}');
        first = false;
        return this;
    }

    /** A name; its value must follow. */
    public GoJson name(String name) {
        if (!first) {
            text.append(',');
        }
        first = false;
        quote(name);
        text.append(':');
        return this;
    }

    public GoJson field(String name, String value) {
        name(name);
        quote(value);
        return this;
    }

    /** A field that is null. */
    public GoJson nullField(String name) {
        name(name);
        text.append("null");
        return this;
    }

    public GoJson field(String name, long value) {
        name(name);
        text.append(value);
        return this;
    }

    /** Writes a number as Go does between 1e-6 and 1e21. */
    public GoJson field(String name, double value) {
        name(name);
        text.append(
                value == 0
                        ? "0"
                        : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString());
        return this;
    }

    public GoJson field(String name, boolean value) {
        name(name);
        text.append(value);
        return this;
    }

    public GoJson field(String name, Collection<String> values) {
        beginArray(name);
        for (var value : values) {
            element();
            quote(value);
        }
        return endArray();
    }

    /** Writes a field unless it is zero, like {@code omitempty}. */
    public GoJson unlessZero(String name, long value) {
        return value == 0 ? this : field(name, value);
    }

    /** Writes a field unless it is zero, like {@code omitempty}. */
    public GoJson unlessZero(String name, double value) {
        return value == 0 ? this : field(name, value);
    }

    /** Opens an array; {@link #element} comes before each of its objects. */
    public GoJson beginArray(String name) {
        name(name);
        text.append('[');
        first = true;
        return this;
    }

    public GoJson element() {
        if (!first) {
            text.append(',');
        }
        first = false;
        return this;
    }

    public GoJson endArray() {
        text.append(']');
        first = false;
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }

    /** A text with the quotes and escapes that it needs. */
    public static String quoted(String value) {
        var json = new GoJson();
        json.quote(value);
        return json.toString();
    }

    /** A field whose text is that of these parts, which are not joined in memory. */
    void joinedField(String name, Collection<String> parts) {
        name(name);
        text.append('"');
        parts.forEach(this::appendText);
        text.append('"');
    }

    private void quote(String value) {
        text.append('"');
        appendText(value);
        text.append('"');
    }

    private void appendText(String value) {
        for (int from = 0; from < value.length(); ) {
            int end = Math.min(value.length(), from + (overflow == null ? PART_CHARS : roomInPart()));
            from = appendPlain(value, from, end);
            if (from < end) {
                appendEscaped(value.charAt(from++));
            }
            if (overflow != null && text.length() > PART_CHARS && !Character.isHighSurrogate(value.charAt(from - 1))) {
                overflow.accept(text.toString());
                text.setLength(0);
            }
        }
    }

    private int roomInPart() {
        return Math.max(1, PART_CHARS + 1 - text.length());
    }

    /** Appends the characters that need no escape, and returns the index after them. */
    private int appendPlain(String value, int from, int end) {
        int to = from;
        while (to < end && isPlain(value.charAt(to))) {
            to++;
        }
        text.append(value, from, to);
        return to;
    }

    private static boolean isPlain(char c) {
        return switch (c) {
            case '"', '\\', '<', '>', '&', '\u2028', '\u2029' -> false;
            default -> c >= ' ';
        };
    }

    private void appendEscaped(char c) {
        switch (c) {
            case '"', '\\' -> text.append('\\').append(c);
            case '\n' -> text.append("\\n");
            case '\r' -> text.append("\\r");
            case '\t' -> text.append("\\t");
            default -> escape(c);
        }
    }

    private void escape(char c) {
        text.append("\\u");
        for (int shift = 12; shift >= 0; shift -= 4) {
            text.append(HEX.charAt(c >> shift & 0xf));
        }
    }
}
