package turtlelab.features.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.Json;

class StepDurationsTest {

    @Test
    void aFailedExampleEndsWhenTheNextOneStarts() {
        var outcome = (ObjectNode) Json.read("""
                                {"startTime": "T00Z", "endTime": "T20Z", "duration": 7000,
                                  "testSteps": [
                                  {"startTime": "T00Z", "duration": 7000},
                                  {"startTime": "T08Z", "duration": 30000, "children": [
                                    {"startTime": "T08Z", "duration": 2000},
                                    {"startTime": "T11Z", "duration": 27000},
                                    {"startTime": "T12Z", "duration": 0}]},
                                  {"startTime": "T12Z", "duration": 26000}]}
                                """.replace("\"T", "\"2026-01-01T10:00:"));

        StepDurations.correct(outcome);

        assertThat(outcome.findValuesAsText("duration"))
                .containsExactly("20000", "7000", "4000", "2000", "1000", "0", "8000");
    }
}
