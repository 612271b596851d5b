package turtlelab.classroom.lesson.format;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import turtlelab.classroom.lesson.check.CapturePattern;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.Clauses;
import turtlelab.classroom.lesson.check.ReplicaCapture;
import turtlelab.classroom.lesson.check.StateCapture;
import turtlelab.classroom.lesson.check.ValueCapture;

/** A parser for the {@code learn} section of a lesson. */
final class CaptureParser {
    private static final String FOLLOWER_WITH = "follower-with";
    private static final Map<String, StateCapture.Source> SOURCES = Map.of(
            "value-of",
            StateCapture.Source.VALUE,
            "revision-of",
            StateCapture.Source.MOD_REVISION,
            "metric",
            StateCapture.Source.METRIC,
            "lease",
            StateCapture.Source.LEASE);

    private CaptureParser() {}

    static Map<String, ValueCapture> all(LessonYaml yaml) {
        return yaml.keys().stream().collect(Collectors.toMap(it -> it, it -> read(yaml.get(it))));
    }

    private static ValueCapture read(LessonYaml yaml) {
        for (var source : SOURCES.entrySet()) {
            if (yaml.get(source.getKey()).isPresent()) {
                return ofState(yaml, source.getKey(), source.getValue());
            }
        }
        if (yaml.get(FOLLOWER_WITH).isPresent()) {
            yaml.allow(List.of(FOLLOWER_WITH));
            return new ReplicaCapture(yaml.get(FOLLOWER_WITH).text());
        }
        yaml.allow(List.of("ran", "said", "value-of", "revision-of", "metric", "lease", FOLLOWER_WITH));
        if (!yaml.get("said").text().contains(CapturePattern.MARKER)) {
            throw yaml.get("said").error("write {} in place of the value to capture");
        }
        return new CapturePattern(yaml.get("ran").text(), yaml.get("said").text());
    }

    private static StateCapture ofState(LessonYaml yaml, String key, StateCapture.Source source) {
        boolean isMetric = source == StateCapture.Source.METRIC;
        yaml.allow(isMetric ? List.of(key, "node", "when") : List.of(key, "when"));
        var subject = yaml.get(key);
        return new StateCapture(
                source,
                switch (source) {
                    case LEASE -> subject.oneOf("lease", List.of("longest"));
                    case METRIC -> ConditionParser.valid(CheckKeyword.METRIC, subject);
                    case VALUE, MOD_REVISION -> subject.text();
                },
                isMetric ? ConditionParser.valid(CheckKeyword.NODE, yaml.get("node")) : "",
                yaml.get("when").map(ConditionParser::state).orElse(new Clauses(Map.of())));
    }
}
