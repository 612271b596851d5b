package turtlelab.labctl.fault.kind;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import turtlelab.ctl.flag.GoDuration;

/**
 * The syntax and valid range of a fault's amount.
 */
enum Measure {
    NONE(0, 0, "nothing"),
    /** In milliseconds. */
    TIME(1, 60_000, "a time from 1ms to 1m"),
    /** In milliseconds. */
    LENGTH(100, 1e10, "a time such as 500ms, 30s or 2m, at least 100ms"),
    /** In milliseconds. */
    OFFSET(-1e12, 1e12, "a time such as +10m or -2h"),
    SHARE(0.001, 1, "a share from 0.1% to 100%"),
    DRIFT(-0.9, 9, "a share from -90% to +900%"),
    /**
 * In bytes per second.
 */
    RATE(100, 1e10, "bytes per second, such as 500, 64k or 2m");

    private static final Pattern PERCENT = Pattern.compile("([-+]?\\d+(?:\\.\\d+)?)%");
    private static final Pattern BYTES =
            Pattern.compile("(\\d+(?:\\.\\d+)?)([kmg]?)(?:i?b)?(?:/s)?");

    private final double least;
    private final double most;
    private final String form;

    Measure(double least, double most, String form) {
        this.least = least;
        this.most = most;
        this.form = form;
    }

    /**
 * Parses the amount given for a fault kind or an option.
 */
    double read(String owner, String word) {
        return number(word)
                .filter(it -> it >= least && it <= most)
                .orElseThrow(() -> new Misspoken("%s %s: use %s".formatted(owner, word, form)));
    }

    private Optional<Double> number(String word) {
        return switch (this) {
            case NONE -> Optional.of(0.0);
            case TIME, LENGTH, OFFSET -> GoDuration.parse(word).map(it -> (double) it.toMillis());
            case SHARE, DRIFT ->
                    match(PERCENT, word).map(it -> Double.parseDouble(it.group(1)) / 100);
            case RATE ->
                    match(BYTES, word)
                            .map(
                                    it ->
                                            Double.parseDouble(it.group(1))
                                                    * Math.pow(1024, " kmg".indexOf(it.group(2))));
        };
    }

    private static Optional<Matcher> match(Pattern form, String word) {
        return Optional.of(form.matcher(word)).filter(Matcher::matches);
    }
}
