package turtlelab.node.consensus.wal;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A segment file name in etcd's format: {@code <number>-<first index>.wal}, both as 16 hex digits.
 * Numbers are consecutive; the index is informational.
 */
record SegmentName(long number, long firstIndex) {
    private static final Pattern PATTERN = Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})\\.wal");
    static final String TEMPORARY = ".tmp";

    static Optional<SegmentName> read(String file) {
        var match = PATTERN.matcher(file);
        return match.matches()
                ? Optional.of(new SegmentName(hex(match.group(1)), hex(match.group(2))))
                : Optional.empty();
    }

    String file() {
        var hex = HexFormat.of();
        return hex.toHexDigits(number) + "-" + hex.toHexDigits(firstIndex) + ".wal";
    }

    private static long hex(String digits) {
        return HexFormat.fromHexDigitsToLong(digits);
    }
}
