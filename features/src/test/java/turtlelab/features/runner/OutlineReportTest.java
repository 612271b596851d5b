package turtlelab.features.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.Json;

/** The corrections of Serenity's outcome of an outline, of which the rows in the lines 10 and 15 have run. */
class OutlineReportTest {
    private final ObjectNode outcome = (ObjectNode) Json.read("""
        {"scenarioOutline": "Given a lab\\nWhen I run a | b\\n | key | value |",
         "testSteps": [{"lineNumber": 10}, {"lineNumber": 15}],
         "dataTable": {
           "rows": [{"lineNumber": 5, "result": "SUCCESS"}, {"lineNumber": 9, "result": "FAILURE"},
                    {"lineNumber": 10, "result": "UNDEFINED"}, {"lineNumber": 15, "result": "UNDEFINED"}],
           "dataSetDescriptors": [{"startRow": 0, "rowCount": 1, "name": "a"},
                                  {"startRow": 1, "rowCount": 2, "name": "b"},
                                  {"startRow": 3, "rowCount": 0, "name": "c"}]}}
        """);

    @Test
    void onlyTheRowsThatRanAreShownWithTheirOwnResults() {
        ExampleRows.correct(outcome);

        assertThat(outcome.path("dataTable")).isEqualTo(Json.read("""
            {"rows": [{"lineNumber": 10, "result": "SUCCESS"}, {"lineNumber": 15, "result": "FAILURE"}],
             "dataSetDescriptors": [{"startRow": 0, "rowCount": 1, "name": "b"},
                                    {"startRow": 1, "rowCount": 1, "name": "c"}]}
            """));
    }

    @Test
    void aPipeInAStepIsNotTakenForATable() {
        ReportEscaper.mask(outcome);

        assertThat(ReportEscaper.unmask(outcome.path("scenarioOutline").asText()))
                .isEqualTo("Given a lab\nWhen I run a &#124; b\n | key | value |");
    }
}
