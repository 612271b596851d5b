package turtlelab.labctl.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.labctl.timeline.OutageVerdict.Result;

/** The verdicts on timelines in the notation of {@link TimelineScript}. */
class OutageJudgeTest {
    private static final String BROKEN =
            "1 watch c/; 10 outage BREAK_WATCHES; 11 put c/a; 11 delete c/a; 12 broken c/; 12 heal; ";
    private static final String SILENT = "1 watch c/; 10 outage SILENCE; 10 silenced; 11 put c/a; ";
    private static final String ISOLATED = "1 watch c/; 10 outage ISOLATE_MEMBER; 11 put c/a; ";
    private static final String EXPIRED =
            "9 grant lease7; 9 put s/a lease7; 10 outage EXPIRE_LEASES; 15 delete s/a; 15 gone lease7; 17 heal; ";

    private static OutageJudge judge(String script) {
        return new OutageJudge(new TimelineScript(script).timeline, Duration.ofSeconds(50));
    }

    private static Arguments row(Object... values) {
        return Arguments.of(values);
    }

    static Stream<Arguments> brokenWatches() {
        return Stream.of(
                row(
                        BROKEN + "13 watch c/ r2; 14 events c/ r2-3",
                        Result.RECOVERED,
                        "on its watch c/*: it received or read again 2 changes"),
                row(BROKEN + "13 read c/", Result.RECOVERED, "2 changes"),
                row(BROKEN + "13 connect", Result.FAILED, "never received or read 2 changes of c/* (revisions 2 to 3)"),
                row(BROKEN + "13 watch c/; 14 put c/b; 15 events c/ r4", Result.FAILED, "2 changes"),
                row(BROKEN + "13 watch c/ r3; 14 events c/ r3", Result.FAILED, "1 change of c/* (revision 2)"),
                row(BROKEN + "13 read c/ r2", Result.FAILED, "1 change of c/* (revision 3)"),
                row(BROKEN + "13 read c/ COUNT_ONLY", Result.FAILED, "2 changes"),
                row(BROKEN + "13 read d/", Result.FAILED, "2 changes"),
                row(BROKEN + "13 watch c/ r2 NO_DELETES; 14 events c/ r2-3 NO_DELETES", Result.FAILED, "(revision 3)"),
                row(BROKEN + "13 read d/ MORE_KEYS", Result.UNKNOWN, "more keys than labctl records"),
                row(BROKEN + "13 undecoded", Result.UNKNOWN, "not all of its traffic"),
                row(BROKEN + "13 undecoded; 14 read c/", Result.RECOVERED, "2 changes"),
                row(BROKEN + "13 unseen; 14 read c/", Result.UNKNOWN, "not all changes"),
                row(BROKEN + "13 tls", Result.UNKNOWN, "TLS"),
                row(BROKEN + "13 exit", Result.EXITED, "app exited after `BREAK_WATCHES`"),
                row(BROKEN + "13 kill; 14 exit; 15 start; 16 read c/", Result.NOT_TESTED, "a step ended it"),
                row(BROKEN + "13 read c/; 14 kill; 15 exit", Result.RECOVERED, "2 changes"),
                row("1 watch d/; " + BROKEN + "13 read c/", Result.RECOVERED, "on its watch c/*:"),
                row(
                        "1 watch c/ NO_PUTS; 10 outage BREAK_WATCHES; 11 put c/a; 12 heal",
                        Result.NOT_TESTED,
                        "none of these keys changed"),
                row("1 watch c/ V2; 10 outage BREAK_WATCHES; 11 put c/; 12 heal", Result.UNKNOWN, "v2 keys"),
                row(
                        "1 watch c/; 2 close c/; 10 outage COMPACT_WATCHES; 11 put c/a; 12 heal",
                        Result.NOT_TESTED,
                        "it had no watch"),
                row("1 watch c/; 10 outage BREAK_WATCHES_TWICE; 11 heal; 11 put c/a", Result.FAILED, "1 change"),
                row(
                        "1 watch c/; 9 put c/a; 10 outage BREAK_WATCHES; 11 heal; 13 put c/b",
                        Result.NOT_TESTED,
                        "none of these keys"));
    }

    static Stream<Arguments> silentConnections() {
        return Stream.of(
                row(SILENT + "20 watch c/ r2; 21 events c/", Result.RECOVERED, "1 change"),
                row(SILENT + "20 write heartbeat", Result.FAILED, "(revision 2). TCP keepalives"),
                row(SILENT + "20 close c/; 21 watch c/", Result.FAILED, "(revision 2)"),
                row(SILENT + "20 close c/", Result.FAILED, "(revision 2)"),
                row(SILENT + "20 heal; 21 events c/", Result.NOT_TESTED, "healed before the changes arrived"),
                row(SILENT + "20 heal; 21 read c/", Result.NOT_TESTED, "healed before"),
                row(
                        SILENT + "20 watch c/ r2; 21 events c/; 22 close c/; 22 close c/; 23 put c/b",
                        Result.RECOVERED,
                        "1 change"),
                row(
                        "1 watch d/; " + SILENT + "12 put d/a; 20 watch c/ r2; 21 events c/",
                        Result.FAILED,
                        "on its watch d/*"),
                row(
                        "1 watch c/; 10 outage SILENCE; 10 silenced; 11 put /c/a",
                        Result.NOT_TESTED,
                        "none of these keys changed"),
                row(
                        "10 outage SILENCE; 10 silenced; 11 watch c/; 12 put c/a; 13 events c/",
                        Result.NOT_TESTED,
                        "only afterwards"),
                row("10 outage SILENCE; 10 silenced; 15 read k @turtle2", Result.RECOVERED, "turtle2 served it again"),
                row("8 read j; 9 read k; 10 outage SILENCE; 10 silenced", Result.NOT_TESTED, "repeats no request"),
                row(
                        "8 read k; 9 read k; 10 outage SILENCE; 10 silenced; 15 failed k",
                        Result.FAILED,
                        "no member has served it since. TCP"),
                row("10 outage SILENCE; 10 silenced; 14 heal; 15 read k", Result.NOT_TESTED, "healed first"),
                row("10 outage SILENCE; 15 read k", Result.NOT_TESTED, "no open connection"),
                row(
                        "1 put l/1 lease7; 2 watch l/1; 10 outage SILENCE; 10 silenced;"
                                + " 11 close l/1; 12 delete l/1; 13 grant",
                        Result.RECOVERED,
                        "served it again"),
                row(
                        "1 put l/1 lease7; 2 watch l/1; 10 outage SILENCE; 12 delete l/1",
                        Result.FAILED,
                        "1 change of l/1"));
    }

    static Stream<Arguments> isolatedMembers() {
        return Stream.of(
                row(
                        ISOLATED + "13 broken c/; 14 watch c/ r2 @turtle2; 15 events c/ @turtle2",
                        Result.RECOVERED,
                        "1 change"),
                row(ISOLATED + "13 write heartbeat @turtle2", Result.FAILED, "1 change of c/* (revision 2)"),
                row(ISOLATED + "13 events c/", Result.NOT_TESTED, "a watch that the outage did not affect"),
                row(
                        ISOLATED + "13 read c/ @turtle2; 14 serializable c/ r1",
                        Result.FAILED,
                        "stale read: revision 1, after c/a had changed at 2"),
                row(ISOLATED + "13 read c/ @turtle2; 14 serializable c/ r1 @turtle3", Result.RECOVERED, "1 change"),
                row(ISOLATED + "13 read c/ @turtle2; 14 serializable c/ r2", Result.RECOVERED, "1 change"),
                row(
                        "1 watch c/ @turtle2; 10 outage ISOLATE_MEMBER; 11 put c/a; 12 events c/ @turtle2",
                        Result.NOT_TESTED,
                        "no watch on turtle1"),
                row(
                        "10 outage ISOLATE_MEMBER; 11 failed k; 12 read k @turtle2",
                        Result.RECOVERED,
                        "requests to turtle1: turtle2 served"),
                row(
                        "10 outage ISOLATE_MEMBER; 11 read k @turtle2; 12 failed k",
                        Result.FAILED,
                        "no other member has served it"),
                row("10 outage ISOLATE_MEMBER; 11 failed k; 12 grant lease1", Result.FAILED, "no other member"),
                row(
                        "10 outage ISOLATE_MEMBER; 11 failed k @turtle2; 12 read k @turtle3",
                        Result.NOT_TESTED,
                        "none of its requests failed"));
    }

    static Stream<Arguments> leasesWritesAndTokens() {
        return Stream.of(
                row(EXPIRED + "20 grant lease8; 21 put s/a lease8", Result.RECOVERED, "leased key s/a"),
                row(EXPIRED + "20 put s/a lease9", Result.RECOVERED, "taken over"),
                row(EXPIRED + "20 grant lease8; 21 put s/b lease8", Result.RECOVERED, "s/a"),
                row(EXPIRED + "20 put s/b lease9", Result.FAILED, "has not been put again"),
                row(EXPIRED + "20 grant lease8; 21 put t/a lease8", Result.FAILED, "leased key s/a"),
                row(EXPIRED + "20 grant lease8", Result.FAILED, "s/a"),
                row(
                        "9 grant lease7; 10 outage EXPIRE_LEASES; 15 gone lease7; 17 heal",
                        Result.NOT_TESTED,
                        "no lease of it expired that had a key"),
                row(
                        "1 grant lease7; 1 put s/a lease7; 7 delete s/a; 7 gone lease7; 10 outage EXPIRE_LEASES",
                        Result.NOT_TESTED,
                        "no lease"),
                row(
                        "10 outage LOSE_RESPONSE; 11 lost n; 11 heal; 12 read n",
                        Result.RECOVERED,
                        "write to n: it was served again"),
                row(
                        "9 write n; 10 outage LOSE_RESPONSE; 11 lost n; 11 heal",
                        Result.FAILED,
                        "neither read nor written"),
                row("5 lost n; 10 outage LOSE_RESPONSE; 11 heal; 12 read n", Result.NOT_TESTED, "wrote no key"),
                row("10 outage INVALIDATE_TOKEN; 11 heal; 12 refused; 13 login", Result.RECOVERED, "logged in again"),
                row(
                        "10 outage INVALIDATE_TOKEN; 11 heal; 12 refused; 13 login; 14 refused",
                        Result.FAILED,
                        "not logged in"),
                row(
                        "10 outage INVALIDATE_TOKEN; 11 heal; 12 refused; 13 login; 60 refused",
                        Result.RECOVERED,
                        "logged in again"),
                row(
                        "10 outage INVALIDATE_TOKEN; 11 heal; 12 login",
                        Result.NOT_TESTED,
                        "never presented its old token"));
    }

    @ParameterizedTest
    @MethodSource({"brokenWatches", "silentConnections", "isolatedMembers", "leasesWritesAndTokens"})
    void anOutageGetsItsVerdict(String script, Result result, String passage) {
        assertThat(judge(script).verdicts()).singleElement().satisfies(it -> {
            assertThat(it.result()).as(it.describe()).isEqualTo(result);
            assertThat(it.describe()).contains(passage);
        });
    }

    static Stream<Arguments> doubts() {
        return Stream.of(
                row(BROKEN + "13 read c/", "", true),
                row(BROKEN + "13 exit", "", true),
                row(BROKEN + "13 tls", "", true),
                row(BROKEN + "13 connect", "app did not recover", false),
                row("1 watch c/; 10 outage SILENCE", "app was not tested", true),
                row("10 outage ISOLATE_MEMBER", "app was not tested", false),
                row("10 outage ISOLATE_MEMBER; 11 heal", "app was not tested", true),
                row("1 watch c/; 10 outage SILENCE optional", "", true),
                row("1 watch c/; 10 outage SILENCE optional; 11 put c/a", "app did not recover", false),
                row("1 watch c/; 10 outage BREAK_WATCHES optional; 11 heal", "app was not tested", true),
                row("1 put l/1 lease7; 2 watch l/1; 10 outage BREAK_WATCHES optional; 11 heal", "", true),
                row(BROKEN + "13 read c/; 14 watch c/; 20 outage COMPACT_WATCHES optional; 21 heal", "", true),
                row("1 watch c/; 10 fault isolate; 11 put c/a", "", true),
                row("1 watch c/; 10 fault isolate; 11 put c/a; 12 heal", "app never received or read 1 change", false),
                row("1 watch c/; 10 fault isolate; 11 put c/a; 12 heal; 13 exit", "", true),
                row("1 watch c/; 10 fault isolate; 11 put c/a; 12 heal; 13 close c/", "", true),
                row("1 watch c/; 10 fault isolate; 11 put c/a; 12 heal; 13 read d/ MORE_KEYS", "", true),
                row("1 watch c/; 10 fault isolate; 11 heal; 60 put c/a", "", true),
                row("1 watch c/; 10 fault kill; 10 broken c/; 11 put c/a; 12 watch c/", "app never received", false),
                row("1 watch c/; 10 fault kill; 10 broken c/; 11 put c/a; 12 watch c/ r2", "", true),
                row("1 watch c/; 2 close c/; 10 fault kill; 11 put c/a; 12 watch c/", "", true),
                row("10 fault isolate; 11 put c/a; 13 serializable c/ r1", "app got a stale serializable read", true),
                row("10 fault isolate; 11 put c/a; 13 serializable c/ r2", "", true),
                row("10 fault isolate; 11 put c/a; 11 serializable c/ r1", "", true),
                row("10 fault isolate; 11 put d/a; 13 serializable c/ r1", "", true),
                row("10 fault restart; 11 heal; 12 refused", "the token of app was refused", false),
                row("10 fault restart; 11 heal; 12 refused; 13 login", "", true),
                row("10 fault isolate; 12 refused", "", true));
    }

    @ParameterizedTest
    @MethodSource("doubts")
    void aFindingOrAnUntestedOutageIsOneDoubt(String script, String beginning, boolean isFinal) {
        var doubts = judge(script).doubts();

        assertThat(doubts).hasSize(beginning.isEmpty() ? 0 : 1);
        assertThat(doubts).allMatch(it -> it.text().startsWith(beginning) && it.isFinal() == isFinal);
    }

    @Test
    void keepalivesAreMentionedOnlyIfTheWatchHasStayedOnASilentConnection() {
        for (var script : List.of(SILENT + "20 close c/; 21 watch c/", ISOLATED + "13 connect")) {
            assertThat(judge(script).verdicts().getFirst().describe()).doesNotContain("TCP");
        }
    }

    @Test
    void aVerdictNamesAtMostThreeThings() {
        var script = "1 watch a/; 1 watch b/; 1 watch c/; 1 watch d/; 1 watch e/; 10 outage SILENCE";

        assertThat(judge(script).verdicts().getFirst().describe())
                .contains("on its watch a/*, watch b/*, watch c/* and 2 more: none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 connect                                                       | app met no outage
        1 exit                                                          | app met nothing: no request
        1 connect; 1 watch c/; 2 broken c/; 3 compacted c/              | app met 1 broken watch, 1 compacted watch
        1 connect; 2 silenced; 2 silenced; 3 lost n                     | app met 2 silent connections, 1 lost response
        1 connect; 2 refused; 3 undecoded                               | app met 1 refused token, as far as
        1 connect; 2 tls                                                | app met no outage; TLS hides
        1 connect; 1 watch c/; 10 outage ISOLATE_MEMBER                 | app met 1 isolated member
        1 connect; 1 watch c/ @turtle2; 10 outage ISOLATE_MEMBER        | app met no outage
        """)
    void theClosingLineSaysOnlyWhatWasMet(String script, String beginning) {
        var judge = judge(script);

        assertThat(OutageTally.describe(judge.timeline(), "app", judge.verdicts()))
                .startsWith(beginning);
    }
}
