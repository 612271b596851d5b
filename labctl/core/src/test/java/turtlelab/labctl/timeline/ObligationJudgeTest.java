package turtlelab.labctl.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.labctl.timeline.OutageVerdict.Result;

/** The verdicts at second 40 on timelines of {@link TimelineScript}, whose outage has been carried out at second 13. */
class ObligationJudgeTest {
    private static final String BROKEN =
            "1 watch c/; 1 watch d/; 10 outage BREAK_WATCHES; 11 put c/a; 11 put d/a; 12 heal; ";
    private static final String INVENTED = "1 watch c/; 10 outage BREAK_WATCHES; 11 invent c/a; 11 put c/b; 12 heal; ";
    private static final String SILENT = "1 watch c/; 10 outage SILENCE; 10 silenced; 11 put c/a; ";
    private static final String LEASED = "9 grant lease7; 9 put c/a lease7; ";
    private static final String EXPIRED = "10 outage EXPIRE_LEASES; 15 delete c/a; 15 gone lease7; 17 heal; ";
    private static final String COUNTED =
            "2 write c/n =1 if1; 6 write c/n =2 if2; 10 outage LOSE_RESPONSE; 10 lost c/n =3 if3; 11 heal; ";
    private static final String QUEUED =
            "2 write c/1 =a; 6 write c/2 =b; 10 outage LOSE_RESPONSE; 10 lost c/3 =c; 11 heal; ";
    private static final String POLLED = "8 read c/; 9 read c/; 10 outage ISOLATE_MEMBER; ";
    private static final String STALE =
            "8 serializable c/; 9 serializable c/; 10 outage ISOLATE_MEMBER; 11 put c/a; 14 serializable c/ r1; ";
    private static final String INVALID = "1 login; 2 watch c/; 10 outage INVALIDATE_TOKEN; 11 heal; ";

    private static OutageVerdict judge(Obligation obligation, String script, int now) {
        var timeline = new TimelineScript(script, now).timeline;
        var outage = ObligationJudge.findOutage(timeline, "app", obligation).orElseThrow();
        return new ObligationJudge(timeline, outage, obligation, "c/", Duration.ofSeconds(13)).judge();
    }

    private static void check(Obligation obligation, String script, Result result, String passage) {
        var verdict = judge(obligation, script, 40);

        assertThat(verdict.result()).as(verdict.describe()).isEqualTo(result);
        assertThat(verdict.describe()).contains(passage);
        if (result == Result.FAILED) {
            assertThat(verdict.evidence()).isNotEmpty();
        }
    }

    private static Arguments row(Object... values) {
        return Arguments.of(values);
    }

    private static String repeat(int times, String event) {
        return String.join("; ", Collections.nCopies(times, event));
    }

    static Stream<Arguments> watches() {
        return Stream.of(
                row(BROKEN + "14 read c/", Result.RECOVERED, "on its watch c/*: it received or read again 1 change"),
                row("1 watch c/x/; " + BROKEN + "14 read c/", Result.RECOVERED, "no key changed for 1 other watch"),
                row(BROKEN + "14 read d/", Result.FAILED, "1 change of c/*"),
                row(BROKEN + "14 read c/; 15 exit", Result.EXITED, "exited"),
                row(BROKEN + "14 exit", Result.EXITED, "exited"),
                row(BROKEN + "14 undecoded", Result.UNKNOWN, "not all of its traffic"),
                row("1 watch d/; 10 outage BREAK_WATCHES; 11 put d/a; 12 heal", Result.NOT_TESTED, "touched no watch"),
                row(INVENTED + "14 watch c/", Result.FAILED, "2 changes"),
                row(INVENTED + "14 exit", Result.EXITED, "exited"),
                row(INVENTED + "14 watch c/ r2; 15 events c/ r2", Result.NOT_TESTED, "labctl invented for c/a"),
                row(INVENTED + "14 read c/; 15 exit", Result.NOT_TESTED, "labctl invented"),
                row(INVENTED + "14 read c/", Result.RECOVERED, "2 changes"),
                row(SILENT + "11 silenced", Result.FAILED, "1 change"),
                row(SILENT + "20 close c/", Result.FAILED, "1 change"),
                row(SILENT + "11 silenced; 20 close c/", Result.NOT_TESTED, "its other ones"),
                row(SILENT + "11 silenced; 20 close c/; 21 watch c/", Result.FAILED, "1 change"));
    }

    @ParameterizedTest
    @MethodSource("watches")
    void aWatchMustGetEveryChangeOfItsKeys(String script, Result result, String passage) {
        check(Obligation.GET_EVERY_CHANGE, script, result, passage);
    }

    static Stream<Arguments> leases() {
        return Stream.of(
                row(LEASED + "9 renew lease7; " + EXPIRED + "18 connect", Result.FAILED, "leased key c/a"),
                row(
                        LEASED + "9 renew lease7; " + EXPIRED + "18 grant lease8; 18 put c/b lease8",
                        Result.RECOVERED,
                        "put again"),
                row("5 grant lease6; 5 put c/a lease6; " + LEASED + EXPIRED + "18 connect", Result.FAILED, "c/a"),
                row(LEASED + EXPIRED + "18 connect", Result.NOT_TESTED, "no lease"),
                row(
                        LEASED + "9 renew lease7; 9 delete c/a; 9 put c/a lease7; " + EXPIRED + "18 connect",
                        Result.NOT_TESTED,
                        "no lease"),
                row(
                        (LEASED + "9 renew lease7; " + EXPIRED).replace("c/a", "d/a") + "18 connect",
                        Result.NOT_TESTED,
                        "no lease"));
    }

    @ParameterizedTest
    @MethodSource("leases")
    void aKeyThatWasKeptAliveMustComeBack(String script, Result result, String passage) {
        check(Obligation.RESTORE_LEASED_KEYS, script, result, passage);
    }

    static Stream<Arguments> writes() {
        return Stream.of(
                row(COUNTED + "12 connect", Result.FAILED, "neither read nor written"),
                row(COUNTED + "12 read c/n", Result.RECOVERED, "has not written there again"),
                row(COUNTED + "12 read c/n =3 if3; 16 write c/n =4 if4", Result.RECOVERED, "first comparison"),
                row(
                        COUNTED + "12 read c/n =3 if3; 12 read c/n; 13 write c/n =4 if4",
                        Result.UNKNOWN,
                        "read its own write"),
                row(COUNTED + "12 read c/n; 16 write c/n =4 if4", Result.UNKNOWN, "read its own write"),
                row(COUNTED + "12 events c/; 16 write c/n =4 if4", Result.UNKNOWN, "read its own write"),
                row(COUNTED + "12 read c/m; 16 write c/n =4", Result.RECOVERED, "without reading"),
                row(COUNTED + "12 read c/n; 13 write c/n =3 if4", Result.RECOVERED, "the same again"),
                row(QUEUED + "12 write c/3 =c", Result.RECOVERED, "the same again"),
                row(QUEUED + "12 write c/4 =c", Result.FAILED, "same value again under another key"),
                row(QUEUED + "12 write d/4 =c", Result.RECOVERED, "has not written there again"),
                row(QUEUED + "12 write c/4 =d", Result.UNKNOWN, "other keys"),
                row(QUEUED.replace("=b", "=a") + "12 write c/4 =c", Result.UNKNOWN, "other keys"),
                row(QUEUED.replace("2 write c/1 =a; ", "") + "12 write c/4 =c", Result.UNKNOWN, "other keys"),
                row("10 outage LOSE_RESPONSE; 10 lost c/n V2; 11 heal; 12 write c/n V2", Result.UNKNOWN, "v2"),
                row("10 outage LOSE_RESPONSE; 11 heal; 12 write c/n", Result.NOT_TESTED, "wrote no key"));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void aChangeMustNotBeAppliedTwice(String script, Result result, String passage) {
        check(Obligation.WRITE_ONCE, script, result, passage);
    }

    static Stream<Arguments> reads() {
        return Stream.of(
                row(POLLED + "17 failed c/; 24 failed c/", Result.FAILED, "no longer served"),
                row(POLLED + "14 read c/ @turtle2", Result.FAILED, "no longer served"),
                row(POLLED + "30 read d/ @turtle2", Result.FAILED, "no longer served"),
                row(
                        POLLED + "17 failed c/; 30 read c/ @turtle2",
                        Result.RECOVERED,
                        "although 1 request failed at turtle1"),
                row(POLLED + "30 read c/ @turtle2", Result.RECOVERED, "current values again"),
                row(POLLED + "20 heal; 30 read c/", Result.NOT_TESTED, "healed first"),
                row(
                        POLLED.replace("read c/", "read c/ @turtle2") + "30 read c/ @turtle2",
                        Result.NOT_TESTED,
                        "did not read these keys from turtle1"),
                row("9 read c/; 10 outage SILENCE", Result.NOT_TESTED, "was not reading"),
                row("1 read c/; 3 read c/; 10 outage SILENCE", Result.NOT_TESTED, "was not reading"),
                row("8 read c/; 9 read c/; 10 outage SILENCE; 30 read c/", Result.RECOVERED, "current values again"),
                row(STALE + "30 serializable c/ r1", Result.FAILED, "revision 1, after c/a had changed at 2"),
                row(
                        STALE.replace("put", "invent") + "29 serializable c/ @turtle2; 30 serializable c/ r1",
                        Result.FAILED,
                        "old values"),
                row(STALE + repeat(3, "30 serializable c/ @turtle2"), Result.FAILED, "old values"),
                row(STALE + repeat(4, "30 serializable c/ @turtle2"), Result.RECOVERED, "current values again"),
                row(
                        STALE.replace("11 put c/a; ", "") + "30 serializable c/",
                        Result.NOT_TESTED,
                        "none of these keys has changed"));
    }

    @ParameterizedTest
    @MethodSource("reads")
    void repeatedReadsMustBeServedWithCurrentValues(String script, Result result, String passage) {
        check(Obligation.READ_CURRENT_VALUES, script, result, passage);
    }

    static Stream<Arguments> logins() {
        return Stream.of(
                row(INVALID + "12 connect", Result.NOT_TESTED, "never presented"),
                row(INVALID + "12 refused d/", Result.FAILED, "has not logged in"),
                row(INVALID + "12 refused d/; 13 login; 14 read d/", Result.RECOVERED, "was served"),
                row(INVALID + "12 login; 13 watch c/", Result.RECOVERED, "was served"),
                row(INVALID + "12 login", Result.NOT_TESTED, "no request"),
                row(INVALID + "12 refused d/; 13 login; 14 renew", Result.FAILED, "has not been served"),
                row(INVALID + "12 login; 38 refused d/; 39 read e/", Result.FAILED, "still refused"),
                row(INVALID + "12 refused c/; 13 login; 14 read d/", Result.FAILED, "refused watch"),
                row(INVALID + "12 refused c/; 13 login; 14 watch c/", Result.RECOVERED, "was served"));
    }

    @ParameterizedTest
    @MethodSource("logins")
    void anInvalidTokenMustBeReplaced(String script, Result result, String passage) {
        check(Obligation.LOG_IN_AGAIN, script, result, passage);
    }

    @Test
    void readsAreJudgedOnlyOnceTheyMustHaveMetTheIsolatedMember() {
        var served = POLLED + repeat(3, "14 read c/ @turtle2");
        var serializable = STALE + repeat(11, "30 serializable c/ @turtle2");

        assertThat(judge(Obligation.READ_CURRENT_VALUES, served, 15).isFinal()).isFalse();
        assertThat(judge(Obligation.READ_CURRENT_VALUES, served, 22).isFinal()).isTrue();

        assertThat(judge(Obligation.READ_CURRENT_VALUES, serializable, 31).isFinal())
                .isFalse();
        assertThat(judge(Obligation.READ_CURRENT_VALUES, serializable + "; 30 serializable c/ @turtle2", 31)
                        .isFinal())
                .isTrue();
    }

    @Test
    void onlyTheLatestOutageCanTestAnObligation() {
        var timeline = new TimelineScript(BROKEN + "20 outage EXPIRE_LEASES").timeline;

        assertThat(ObligationJudge.findOutage(timeline, "app", Obligation.GET_EVERY_CHANGE))
                .isEmpty();
        assertThat(ObligationJudge.findOutage(timeline, "other", Obligation.RESTORE_LEASED_KEYS))
                .isEmpty();
    }
}
