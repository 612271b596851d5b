package turtlelab.checker.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.CheckVerdict;

class ReportsTest {
    private final CheckVerdict verdict =
            new HistoryBuilder()
                    .then(at -> new HistoryLine.Leader("a", at, 1))
                    .then(at -> new HistoryLine.Injected(1, at, "<script>\033[2J"))
                    .put(2, "k", "<b>")
                    .put(3, "k", "two")
                    .got(2, "k", "<b>")
                    .verdict();

    @Test
    void theTextNamesTheViolatedGuaranteeAndTheEvidence() {
        assertThat(String.join("\n", TextReport.of(verdict, 120)))
                .containsSubsequence(
                        "a leads",
                        "violations",
                        "Violated: Linearizability: a read never returns",
                        "Observed: An operation completed at revision 3",
                        "line 9, 0.007 s: client 1 at a: put k=two",
                        "line 12",
                        "Verdict: broken.")
                .doesNotContain("\033");
    }

    @Test
    void itFitsANarrowTerminal() {
        assertThat(TextReport.of(verdict, 40)).allMatch(it -> it.length() <= 40);
    }

    @Test
    void theHtmlIsEscapedAndSelfContained() throws Exception {
        assertThat(HtmlReport.of(verdict))
                .contains("&lt;script>", "k=&lt;b>", "Verdict: broken")
                .doesNotContain("<script", "<b>", "://");
    }

    @Test
    void theJsonHasTheLineNumbers() {
        assertThat(JsonReport.of(verdict).at("/promises/order/breaches/0/lines").toString())
                .isEqualTo("[9,12]");
    }
}
