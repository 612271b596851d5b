package turtlelab.node.http.v2.wire;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;

/**
 * A formatter of times as in Go's JSON: RFC 3339 in UTC, without trailing zeros in the fraction.
 */
public final class GoTimeText {
    private static final DateTimeFormatter FORMAT = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral('Z')
            .toFormatter()
            .withZone(ZoneOffset.UTC);

    private GoTimeText() {}

    public static String of(Instant time) {
        return FORMAT.format(time);
    }
}
