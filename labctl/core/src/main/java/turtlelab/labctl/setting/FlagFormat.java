package turtlelab.labctl.setting;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.common.flags.FlagKind;
import turtlelab.common.text.GoDuration;
import turtlelab.common.text.GoText;

/**
 * The accepted syntax of a flag's value, and its conversion to etcd's form.
 *
 * @param examples examples for error messages
 * @param parser converts to etcd's form; empty if the text is invalid
 */
record FlagFormat(String examples, Function<String, Optional<String>> parser) {

    private static final Pattern INTEGER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,9}(?:[.][0-9]+)?) ?([kmgt])i?b?");
    private static final Pattern LINE = Pattern.compile("\\P{Cntrl}+");
    private static final Pattern ORIGIN = Pattern.compile("[*]|https?://[^\\s,]+");
    private static final BigDecimal KILO = BigDecimal.valueOf(1024);
    private static final String UNITS = " kmgt";

    private static final FlagFormat TEXT = new FlagFormat("one line of text", text -> matching(LINE, text));
    private static final FlagFormat BOOLEAN = new FlagFormat("true or false", FlagFormat::parseBoolean);
    private static final FlagFormat COUNT = new FlagFormat("a whole number", FlagFormat::count);
    private static final FlagFormat BYTES = new FlagFormat("16M, 2GiB, or a number of bytes", FlagFormat::bytes);
    private static final FlagFormat DURATION = new FlagFormat("500ms, 10s or 1h", FlagFormat::time);
    private static final FlagFormat ORIGINS = new FlagFormat("http://HOST:PORT, or several", FlagFormat::origins);

    /** Flags whose type is not specific enough: numbers with a unit, and enumerations. */
    private static final Map<String, FlagFormat> SPECIAL = Map.of(
            "log-format",
            oneOf("json", "console"),
            "quota-backend-bytes",
            new FlagFormat("16M, 2GiB, a number of bytes, or -1 for no limit", FlagFormat::quota),
            "heartbeat-interval",
            in(Duration.ofMillis(1), "100ms, or a number of milliseconds"),
            "election-timeout",
            in(Duration.ofMillis(1), "500ms, 1s, or a number of milliseconds"),
            "auth-token-ttl",
            in(Duration.ofSeconds(1), "5m, or a number of seconds"),
            "auto-compaction-retention",
            new FlagFormat("10m, 1h, or a number", FlagFormat::retention),
            "auto-compaction-mode",
            oneOf("periodic", "revision"),
            "log-level",
            oneOf("debug", "info", "warn", "error", "panic", "fatal"),
            "logger",
            oneOf("zap", "capnslog"),
            "metrics",
            oneOf("basic", "extensive"));

    /**
     * The format of this flag's value.
     *
     * @param kind its type in the flag table
     */
    static FlagFormat of(String flag, FlagKind kind) {
        var special = SPECIAL.get(flag);
        if (special != null) {
            return special;
        }
        return switch (kind) {
            case BOOL -> BOOLEAN;
            case UINT, INT -> flag.endsWith("-bytes") ? BYTES : COUNT;
            case DURATION -> DURATION;
            case URLS, CLIENT_URLS, ORIGINS -> ORIGINS;
            default -> TEXT;
        };
    }

    private static FlagFormat oneOf(String... choices) {
        return new FlagFormat(
                String.join(", ", choices),
                text -> Stream.of(choices).filter(text::equalsIgnoreCase).findFirst());
    }

    /** A positive number of these units, or a duration. */
    private static FlagFormat in(Duration unit, String examples) {
        return new FlagFormat(
                examples,
                text -> matching(INTEGER, text)
                        .or(() -> duration(text).map(it -> count(unit, it)))
                        .filter(number -> !number.matches("0+")));
    }

    private static String count(Duration unit, Duration duration) {
        return String.valueOf(duration.dividedBy(unit));
    }

    /** Also in Go's spellings, such as 10_000 and 0x10. */
    private static Optional<String> count(String text) {
        var number = GoText.parseInt(text);
        return matching(INTEGER, text)
                .or(() -> matching(INTEGER, number.isPresent() ? String.valueOf(number.getAsLong()) : ""));
    }

    private static Optional<String> matching(Pattern pattern, String text) {
        return pattern.matcher(text).matches() ? Optional.of(text) : Optional.empty();
    }

    private static Optional<String> parseBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1", "yes", "on" -> Optional.of("true");
            case "false", "f", "0", "no", "off" -> Optional.of("false");
            default -> Optional.empty();
        };
    }

    /** A bare number counts hours, or revisions. */
    private static Optional<String> retention(String text) {
        return matching(INTEGER, text).or(() -> time(text));
    }

    private static Optional<String> quota(String text) {
        return text.equals("-1") ? Optional.of(text) : bytes(text);
    }

    /** Parses a size in multiples of 1024, like etcd's own sizes. */
    private static Optional<String> bytes(String text) {
        var size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return count(text);
        }
        var unit = KILO.pow(UNITS.indexOf(size.group(2)));
        var bytes = new BigDecimal(size.group(1)).multiply(unit).toBigInteger();
        return matching(INTEGER, bytes.toString());
    }

    private static Optional<String> time(String text) {
        return duration(text).map(_ -> text);
    }

    private static Optional<Duration> duration(String text) {
        return GoDuration.parse(text).filter(it -> !it.isNegative());
    }

    private static Optional<String> origins(String text) {
        return Stream.of(text.split(",", -1)).allMatch(it -> ORIGIN.matcher(it).matches())
                ? Optional.of(text)
                : Optional.empty();
    }
}
