package turtlelab.judge.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.judge.history.Line;
import turtlelab.judge.stage.Story;
import turtlelab.judge.verdict.Verdict;

class ReportsTest {
    private final Verdict verdict =
            new Story()
                    .then(at -> new Line.Leader("a", at, 1))
                    .then(at -> new Line.Struck(1, at, "<script>\033[2J"))
                    .put(2, "k", "<b>")
                    .put(3, "k", "two")
                    .got(2, "k", "<b>")
                    .verdict();

    @Test
    void theTextSaysWhatWasPromisedAndWhatHappened() {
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
    void onThePageTextStaysTextAndNothingIsFetched() throws Exception {
        assertThat(HtmlReport.of(verdict))
                .contains("&lt;script>", "k=&lt;b>", "Verdict: broken")
                .doesNotContain("<script", "<b>", "://");
    }

    @Test
    void programsGetTheLines() {
        assertThat(JsonReport.of(verdict).at("/promises/order/breaches/0/lines").toString())
                .isEqualTo("[9,12]");
    }
}
