package turtlelab.labctl.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The checks behind `catches up` and `prints every value`, in the notation of {@link TimelineScript}. */
class RecoveryChecksTest {
    private static final String BROKEN =
            "1 watch c/; 10 outage BREAK_WATCHES; 11 put c/a; 11 delete c/a; 12 broken c/; 12 heal; ";
    private static final String SILENT = "1 watch c/; 10 outage SILENCE; 10 silenced; 11 put c/a; ";

    private static Arguments row(Object... values) {
        return Arguments.of(values);
    }

    static Stream<Arguments> catchUps() {
        return Stream.of(
                row(BROKEN + "13 read c/", "", true),
                row(BROKEN + "13 watch c/ r2; 14 events c/ r2", "1 change of c/* (revision 3)", false),
                row(BROKEN + "13 read c/; 20 put c/b", "1 change of c/* (revision 4)", false),
                row(BROKEN + "13 read c/; 60 put c/b", "", true),
                row(BROKEN + "13 read c/; 14 watch c/; 15 close c/; 20 put c/b", "", true),
                row(BROKEN + "13 exit", "has not received", true),
                row(BROKEN + "13 undecoded", "as far as its traffic could be read", false),
                row(BROKEN + "13 tls", "TLS hides", true),
                row(BROKEN + "13 read c/; 14 unseen", "not all changes", true),
                row(BROKEN + "13 exit; 14 start; 15 read c/; 16 watch c/", "would check nothing", true),
                row("1 watch d/; " + SILENT + "12 put d/a; 20 read c/", "1 change of d/*", false),
                row("1 watch d/; " + SILENT + "12 close d/; 13 put d/a; 20 read c/", "1 change of d/*", false),
                row("1 put l/1 lease7; 1 watch l/1; " + SILENT + "12 close l/1; 13 delete l/1; 20 read c/", "", true),
                row("1 watch c/; 2 put c/a; 3 events c/", "no outage or fault", true),
                row(
                        "1 watch c/; 2 put c/a; 10 outage SILENCE; 11 put d/a",
                        "no key that it watches (c/*) changed",
                        true),
                row("1 watch c/; 10 outage SILENCE; 11 heal; 20 put c/a; 21 events c/", "would check nothing", true),
                row("10 outage SILENCE; 11 put c/a; 12 read c/", "no v3 watch", false),
                row("1 watch c/; 10 fault kill; 11 put c/a; 12 events c/", "", true));
    }

    @ParameterizedTest
    @MethodSource("catchUps")
    void aProcessCatchesUpOnceItHasEveryChange(String script, String passage, boolean isFinal) {
        var timeline = new TimelineScript(script).timeline;

        var problem = new CatchUpCheck(timeline, "app", Duration.ofSeconds(50)).findProblem();

        assertThat(problem.stream()).hasSize(passage.isEmpty() ? 0 : 1).allSatisfy(it -> {
            assertThat(it.text()).contains(passage);
            assertThat(it.isFinal()).isEqualTo(isFinal);
        });
    }

    static Stream<Arguments> outputs() {
        return Stream.of(
                row("1 put c/a =on; 2 print on", false, ""),
                row("1 put c/a =on; 2 put c/b =two; 2 print on", false, "c/b"),
                row("1 put c/a =on; 2 print on; 10 outage SILENCE", true, "c/a"),
                row("1 put c/a =on; 10 outage SILENCE; 11 print on", false, ""),
                row("1 put c/a =on; 2 print on; 10 outage SILENCE; 11 put c/b =two; 12 print two", false, ""),
                row("1 put c/a =on; 2 print on; 10 outage SILENCE; 11 put c/a =off; 12 put c/a =on", false, "c/a"),
                row("1 put c/a =on; 2 print on; 10 outage SILENCE; 11 put c/a =on; 12 print on", false, ""),
                row(
                        "10 outage SILENCE; 11 put c/a =one; 12 print one; 13 heal; 20 outage SILENCE; 21 put c/b =two",
                        false,
                        "c/b"),
                row(
                        "1 connect; 10 outage SILENCE; 11 put c/a =x; 11 put d/a =x; 12 events d/; 12 print x",
                        false,
                        "c/a"),
                row("1 connect; 10 outage SILENCE; 11 put c/a =x; 11 put d/a =x; 12 events c/; 12 print x", false, ""),
                row("10 outage SILENCE; 11 put c/a =x; 11 put d/a =x; 12 print x", false, ""),
                row("1 connect; 10 outage SILENCE; 11 put c/a =x; 11 put d/a =x; 12 undecoded; 12 print x", false, ""),
                row("1 connect; 10 outage SILENCE; 11 put c/a =x; 11 put d/a =y; 12 print x", false, ""),
                row("1 put c/a =on; 10 outage SILENCE; 11 exit; 12 start; 13 print on", false, ""));
    }

    @ParameterizedTest
    @MethodSource("outputs")
    void aValueCountsOnlyIfItWasPrintedSinceItsOutage(String script, boolean isUnchanged, String missing) {
        var played = new TimelineScript(script);
        var items = played.keys.values().stream()
                .filter(it -> it.key().startsWith("c/"))
                .toList();

        var check = new PrintedValuesCheck(played.timeline, "app", () -> played.timeline.outputFrom("app", 0));

        var problem = check.findProblem(items).orElse("");

        assertThat(problem.replaceFirst(".*lacks 1 of \\d values, such as .* of ", ""))
                .isEqualTo(missing);
        assertThat(problem.startsWith("none of these keys has changed since `SILENCE`"))
                .isEqualTo(isUnchanged);
    }
}
