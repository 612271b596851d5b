package turtlelab.labctl.fault.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;

/**
 * The keys of a request. Each character stands for one byte, so that the strings sort as etcd's keys do. Only the
 * beginning of a long key is kept, and keys that differ after it count as the same.
 *
 * @param end as etcd's {@code range_end}: empty for one key, and a zero byte for no end
 */
public record KeyRange(String key, String end) {
    private static final int MAX_BYTES = 256;
    private static final String NO_END = "\0";

    static KeyRange of(ByteString key, ByteString end) {
        return new KeyRange(toCharacters(key), toCharacters(end));
    }

    static KeyRange of(ByteString key) {
        return of(key, ByteString.EMPTY);
    }

    /** The range of one key. */
    public static KeyRange ofKey(String key) {
        return of(ByteString.copyFromUtf8(key));
    }

    private static String toCharacters(ByteString bytes) {
        return bytes.substring(0, Math.min(bytes.size(), MAX_BYTES)).toString(ISO_8859_1);
    }

    /** The part of this range that ends with this key. */
    KeyRange upTo(ByteString last) {
        return new KeyRange(key, toCharacters(last) + "\0");
    }

    public boolean coversOneKey() {
        return end.isEmpty();
    }

    public boolean contains(String text) {
        var other = toCharacters(ByteString.copyFromUtf8(text));
        return other.equals(key) || (other.compareTo(key) > 0 && (end.equals(NO_END) || other.compareTo(end) < 0));
    }

    /** Whether some key with this prefix is in the range. */
    public boolean overlaps(String prefix) {
        return contains(prefix) || key.startsWith(toCharacters(ByteString.copyFromUtf8(prefix)));
    }

    /** The key, or the beginning that the keys of the range have in common. */
    public String commonPrefix() {
        if (coversOneKey() || coversPrefix()) {
            return toFullText(key);
        }
        int length = 0;
        while (length < Math.min(key.length(), end.length()) && key.charAt(length) == end.charAt(length)) {
            length++;
        }
        return end.equals(NO_END) ? "" : toFullText(key.substring(0, length));
    }

    public boolean coversPrefix() {
        int last = key.length() - 1;
        return last >= 0 && end.equals(key.substring(0, last) + (char) (key.charAt(last) + 1));
    }

    /** The range as text, in which a prefix ends with an asterisk. */
    public String describe() {
        if (end.isEmpty()) {
            return toText(key);
        }
        if (end.equals(NO_END)) {
            return key.equals(NO_END) ? "*" : toText(key) + " and later keys";
        }
        return toText(key) + (coversPrefix() ? "*" : " up to " + toText(end));
    }

    private static String toText(String characters) {
        return TrafficEvent.shortenKey(toFullText(characters));
    }

    private static String toFullText(String characters) {
        return new String(characters.getBytes(ISO_8859_1), UTF_8);
    }
}
