package turtlelab.labctl.setting;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.ctl.flag.GoDuration;

/**
 * The accepted syntax of a flag's value, and its conversion to etcd's form.
 * @param use examples for error messages
 * @param reading converts to etcd's form; empty if the text is invalid
 */
record Form(String use, Function<String, Optional<String>> reading) {

    private static final Pattern WHOLE = Pattern.compile("[0-9]{1,18}");
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,9}(?:[.][0-9]+)?) ?([kmgt])i?b?");
    private static final Pattern LINE = Pattern.compile("\\P{Cntrl}+");
    private static final Pattern ORIGIN = Pattern.compile("[*]|https?://[^\\s,]+");
    private static final BigDecimal KILO = BigDecimal.valueOf(1024);
    private static final String UNITS = " kmgt";

    private static final Form TEXT = new Form("one line of text", text -> when(LINE, text));
    private static final Form TRUTH = new Form("true or false", Form::truth);
    private static final Form COUNT = new Form("a whole number", text -> when(WHOLE, text));
    private static final Form BYTES = new Form("16M, 2GiB, or a number of bytes", Form::bytes);
    private static final Form LENGTH = new Form("500ms, 10s or 1h", Form::time);
    private static final Form ORIGINS = new Form("http://HOST:PORT, or several", Form::origins);

    /**
 * Flags whose type is not specific enough: numbers with a unit, and enumerations.
 */
    private static final Map<String, Form> SPECIAL =
            Map.of(
                    "quota-backend-bytes",
                    new Form("16M, 2GiB, a number of bytes, or -1 for no limit", Form::quota),
                    "heartbeat-interval",
                    in(Duration.ofMillis(1), "100ms, or a number of milliseconds"),
                    "election-timeout",
                    in(Duration.ofMillis(1), "500ms, 1s, or a number of milliseconds"),
                    "auth-token-ttl",
                    in(Duration.ofSeconds(1), "5m, or a number of seconds"),
                    "auto-compaction-retention",
                    new Form("10m, 1h, or a number", Form::retention),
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
 * @param kind its type in the flag table
 */
    static Form of(String flag, String kind) {
        var special = SPECIAL.get(flag);
        if (special != null) {
            return special;
        }
        return switch (kind) {
            case "BOOL" -> TRUTH;
            case "UINT", "INT" -> flag.endsWith("-bytes") ? BYTES : COUNT;
            case "DURATION" -> LENGTH;
            case "URLS", "CLIENT_URLS", "ORIGINS" -> ORIGINS;
            default -> TEXT;
        };
    }

    private static Form oneOf(String... words) {
        return new Form(
                String.join(", ", words),
                text -> Stream.of(words).filter(text::equalsIgnoreCase).findFirst());
    }

    /**
 * A positive number of these units, or a duration.
 */
    private static Form in(Duration unit, String use) {
        return new Form(
                use,
                text ->
                        when(WHOLE, text)
                                .or(() -> length(text).map(it -> count(unit, it)))
                                .filter(number -> !number.matches("0+")));
    }

    private static String count(Duration unit, Duration length) {
        return String.valueOf(length.dividedBy(unit));
    }

    private static Optional<String> when(Pattern pattern, String text) {
        return pattern.matcher(text).matches() ? Optional.of(text) : Optional.empty();
    }

    private static Optional<String> truth(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1", "yes", "on" -> Optional.of("true");
            case "false", "f", "0", "no", "off" -> Optional.of("false");
            default -> Optional.empty();
        };
    }

    /** A bare number counts hours, or revisions. */
    private static Optional<String> retention(String text) {
        return when(WHOLE, text).or(() -> time(text));
    }

    private static Optional<String> quota(String text) {
        return text.equals("-1") ? Optional.of(text) : bytes(text);
    }

    /**
 * Parses a size in multiples of 1024, like etcd's own sizes.
 */
    private static Optional<String> bytes(String text) {
        var size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return when(WHOLE, text);
        }
        var unit = KILO.pow(UNITS.indexOf(size.group(2)));
        var bytes = new BigDecimal(size.group(1)).multiply(unit).toBigInteger();
        return when(WHOLE, bytes.toString());
    }

    private static Optional<String> time(String text) {
        return length(text).map(_ -> text);
    }

    private static Optional<Duration> length(String text) {
        return GoDuration.parse(text).filter(it -> !it.isNegative());
    }

    private static Optional<String> origins(String text) {
        return Stream.of(text.split(",", -1)).allMatch(it -> ORIGIN.matcher(it).matches())
                ? Optional.of(text)
                : Optional.empty();
    }
}
