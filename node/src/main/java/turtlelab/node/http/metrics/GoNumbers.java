package turtlelab.node.http.metrics;

import java.math.BigDecimal;
import java.util.stream.Collectors;

/**
 * A formatter that writes metric values as Go does: {@code 1} for {@code 1.0}, {@code 2.5e+07} for
 * {@code 2.5E7}. Scripts grep for such lines, and Prometheus compares the label {@code le} as text.
 */
final class GoNumbers {
    private static final String BOUND = "le=\"";
    private static final int MIN_PLAIN_EXPONENT = -4;
    private static final int MAX_PLAIN_EXPONENT = 5;

    private GoNumbers() {}

    /** Reformats all values and bucket bounds of a page in the Prometheus text format. */
    static String reformat(String page) {
        return page.lines()
                .map(line -> line.startsWith("#") ? line : sample(line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static String sample(String line) {
        int value = line.lastIndexOf(' ') + 1;
        return withBound(line.substring(0, value)) + of(line.substring(value));
    }

    /** The bound is the last label of a bucket. */
    private static String withBound(String series) {
        if (!series.contains("_bucket{")) {
            return series;
        }
        int from = series.lastIndexOf(BOUND) + BOUND.length();
        int to = series.indexOf('"', from);
        return series.substring(0, from) + of(series.substring(from, to)) + series.substring(to);
    }

    private static String of(String number) {
        if (number.endsWith("Inf") || number.equals("NaN")) {
            return number;
        }
        var shortest = new BigDecimal(number).stripTrailingZeros();
        int exponent = shortest.precision() - shortest.scale() - 1;
        if (exponent >= MIN_PLAIN_EXPONENT && exponent <= MAX_PLAIN_EXPONENT) {
            return shortest.toPlainString();
        }
        return shortest.movePointLeft(exponent).stripTrailingZeros().toPlainString()
                + (exponent < 0 ? "e-" : "e+")
                + (Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }
}
