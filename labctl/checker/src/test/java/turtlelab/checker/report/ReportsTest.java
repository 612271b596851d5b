package turtlelab.checker.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.CheckVerdict;

class ReportsTest {
    private final CheckVerdict verdict = new HistoryBuilder()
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
                        "First violation: ",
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
    void everyReportTellsHowToRepeatTheRunAndHowLongItWasUnavailable() throws Exception {
        var history = new HistoryBuilder().put(2, "k", "one");
        history.lines.set(
                0,
                new HistoryLine.Begin(
                        2,
                        "A lab",
                        List.of("a", "b"),
                        0,
                        false,
                        "2026-01-02",
                        7,
                        "labctl check --seed=7",
                        List.of("a 3.4.23")));
        history.after(1000).operation(OpRequest.put("k", "x", 0), OpReply.error(OpReply.Outcome.UNKNOWN, "timed out"));
        var run = history.after(2100).put(3, "k", "two").verdict();

        for (var report : List.of(String.join("\n", TextReport.of(run, 120)), HtmlReport.of(run))) {
            assertThat(report)
                    .contains(
                            "2026-01-02",
                            "Seed: 7",
                            "a 3.4.23",
                            "labctl check --seed=7",
                            "Longest unavailability: writes 3.0 s, from 0.1 s.",
                            "p99, max 0.5 ms",
                            "errors, max 100%");
        }
        var json = JsonReport.of(run);
        assertThat(json.at("/seed").asLong()).isEqualTo(7);
        assertThat(json.at("/longestUnavailability/writes").asDouble()).isEqualTo(3.0);
        assertThat(json.at("/timeline/samples").findValuesAsText("errors")).containsExactly("0", "1", "0");
    }

    @Test
    void theJsonHasTheRequestsAndResponses() {
        var example = JsonReport.of(verdict).at("/promises/order/breaches/0");
        assertThat(example.at("/kind").asText()).isEqualTo("stale-revision");
        assertThat(example.at("/evidence/0/text").asText())
                .isEqualTo("client 1 at a: put k=two: written at revision 3");
    }

    @Test
    void theJsonHasTheLineNumbers() {
        assertThat(JsonReport.of(verdict).at("/promises/order/breaches/0/lines").toString())
                .isEqualTo("[9,12]");
    }

    @Test
    void whatFollowsADivergenceIsListedBriefly() {
        var diverged = new HistoryBuilder()
                .operation(OpRequest.put("k", "one", 0), OpReply.at(2, true, List.of()))
                .delivered("a", new ObservedChange(2, "k", "one", 1, 0))
                .delivered("b", new ObservedChange(2, "k", "other", 1, 0))
                .operation(OpRequest.put("k", "two", 0), OpReply.at(3, true, List.of()))
                .got(2, "k", "one")
                .verdict();

        assertThat(String.join("\n", TextReport.of(diverged, 120)))
                .containsSubsequence(
                        "First violation",
                        "[diverging-members]",
                        "docs/guide/check.md",
                        "may follow from that",
                        "[stale-revision]")
                .doesNotContain("Violated: Linearizability");
    }
}
