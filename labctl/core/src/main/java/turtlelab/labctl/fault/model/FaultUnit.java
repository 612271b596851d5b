package turtlelab.labctl.fault.model;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import turtlelab.common.text.GoDuration;

/** The syntax and valid range of a fault's amount. */
enum FaultUnit {
    NONE(0, 0, "nothing"),
    /** In milliseconds. */
    TIME(1, 60_000, "a time from 1ms to 1m"),
    /** In milliseconds. */
    LENGTH(100, 1e10, "a time such as 500ms, 30s or 2m, at least 100ms"),
    /** In milliseconds. */
    OFFSET(-1e12, 1e12, "a time such as +10m or -2h"),
    SHARE(0.001, 1, "a share from 0.1% to 100%"),
    DRIFT(-0.9, 9, "a share from -90% to +900%"),
    /** In bytes. */
    SIZE(1 << 20, 1e12, "a size such as 200M or 1G, at least 1M"),
    /** In bytes per second. */
    RATE(100, 1e10, "bytes per second, such as 500, 64k or 2m");

    private static final Pattern PERCENT = Pattern.compile("([-+]?\\d+(?:\\.\\d+)?)%");
    private static final Pattern BYTES = Pattern.compile("(\\d+(?:\\.\\d+)?)([kmg]?)(?:i?b)?(?:/s)?");

    private final double min;
    private final double max;
    private final String form;

    FaultUnit(double min, double max, String form) {
        this.min = min;
        this.max = max;
        this.form = form;
    }

    /** Parses the amount given for a fault kind or an option. */
    double parse(String owner, String text) {
        return number(text)
                .filter(it -> it >= min && it <= max)
                .orElseThrow(() -> new InvalidFaultException("%s %s: use %s".formatted(owner, text, form)));
    }

    private Optional<Double> number(String text) {
        return switch (this) {
            case NONE -> Optional.of(0.0);
            case TIME, LENGTH, OFFSET -> GoDuration.parse(text).map(it -> (double) it.toMillis());
            case SHARE, DRIFT -> match(PERCENT, text).map(it -> Double.parseDouble(it.group(1)) / 100);
            case SIZE, RATE ->
                match(BYTES, text.toLowerCase(Locale.ROOT))
                        .map(it -> Double.parseDouble(it.group(1)) * Math.pow(1024, " kmg".indexOf(it.group(2))));
        };
    }

    private static Optional<Matcher> match(Pattern form, String text) {
        return Optional.of(form.matcher(text)).filter(Matcher::matches);
    }
}
