package turtlelab.common.client;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One line of a member's {@code /metrics}. */
public record MetricSample(Map<String, String> labels, double value) {
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    private static final String REST = "(\\{.*}|) (-?\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?)$";

    /** The finite samples of one metric in Prometheus text. */
    public static List<MetricSample> parse(String text, String name) {
        return Pattern.compile("(?m)^" + Pattern.quote(name) + REST)
                .matcher(text)
                .results()
                .map(it -> new MetricSample(parseLabels(it.group(1)), Double.parseDouble(it.group(2))))
                .toList();
    }

    private static Map<String, String> parseLabels(String text) {
        return LABEL.matcher(text)
                .results()
                .collect(Collectors.toMap(it -> it.group(1), it -> it.group(2), (_, last) -> last));
    }

    /** Empty if absent. */
    public String label(String name) {
        return labels.getOrDefault(name, "");
    }
}
