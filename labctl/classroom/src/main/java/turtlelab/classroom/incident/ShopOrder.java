package turtlelab.classroom.incident;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An acknowledged write of the shop.
 *
 * @param at wall-clock time in milliseconds
 * @param millis its latency
 */
public record ShopOrder(int number, long at, String node, long millis) {
    public static final String PREFIX = "orders/";

    private static final List<String> GOODS = List.of("kelp", "lettuce", "shrimp", "dandelion");
    private static final Pattern LINE = Pattern.compile(PREFIX + "([0-9]{1,9}) \\S+ (\\S+) (\\S+) ([0-9]{1,9})ms");

    public static String key(int number) {
        return String.format(Locale.ROOT, "%s%05d", PREFIX, number);
    }

    public String key() {
        return key(number);
    }

    public static String value(int number) {
        return (number % 9 + 1) + "x" + GOODS.get(number % GOODS.size());
    }

    public String value() {
        return value(number);
    }

    public boolean isIn(Map<String, String> keys) {
        return value().equals(keys.get(key()));
    }

    public String line() {
        return "%s %s %s %s %sms".formatted(key(), value(), Instant.ofEpochMilli(at), node, millis);
    }

    /** Empty for a partly written or malformed line. */
    public static Optional<ShopOrder> parse(String line) {
        var parts = LINE.matcher(line);
        try {
            return parts.matches() ? Optional.of(of(parts)) : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static ShopOrder of(Matcher parts) {
        return new ShopOrder(
                Integer.parseInt(parts.group(1)),
                Instant.parse(parts.group(2)).toEpochMilli(),
                parts.group(3),
                Long.parseLong(parts.group(4)));
    }
}
