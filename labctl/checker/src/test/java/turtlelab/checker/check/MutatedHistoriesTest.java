package turtlelab.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.checker.fixture.EpisodeGenerator;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.fixture.HistoryEditor;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.Validity;

/** Seeded tests that valid histories pass, and that each illegal change to one is detected. */
class MutatedHistoriesTest {
    private static final int FIRST = Integer.getInteger("mutation.first", 0);
    private static final int SEEDS = Integer.getInteger("mutation.seeds", 12);
    private static final List<List<HistoryLine>> VALID = IntStream.range(FIRST, FIRST + SEEDS)
            .mapToObj(EpisodeGenerator::generate)
            .toList();

    static Stream<Method> mutations() {
        return Stream.of(KeyMutations.class, WatchMutations.class, LeaseMutations.class)
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .filter(it -> it.isAnnotationPresent(Violates.class));
    }

    @Test
    void aValidHistoryExercisesAndKeepsEveryGuarantee() {
        for (int seed = 0; seed < VALID.size(); seed++) {
            assertThat(new HistoryEditor(VALID.get(seed), seed).verdict().results())
                    .as("seed %d", FIRST + seed)
                    .hasSize(Guarantee.values().length)
                    .allMatch(it -> it.validity() == Validity.KEPT);
        }
    }

    @ParameterizedTest
    @MethodSource("mutations")
    void anIllegalChangeIsDetected(Method mutation) throws ReflectiveOperationException {
        var expected = mutation.getAnnotation(Violates.class);
        for (int seed = 0; seed < VALID.size(); seed++) {
            var history = new HistoryEditor(VALID.get(seed), seed);
            mutation.invoke(null, history);

            var found = history.verdict().results().stream()
                    .filter(it -> it.guarantee() == expected.guarantee())
                    .flatMap(it -> it.violations().stream());

            assertThat(found.map(Counterexample::kind))
                    .as("%s, seed %d", mutation.getName(), FIRST + seed)
                    .contains(expected.kind());
        }
    }

    @Test
    void everyGuaranteeAndEveryKindOfViolationHasAMutation() {
        var allowed = EnumSet.of(AnomalyKind.STALE_SERIALIZABLE_READ, AnomalyKind.FENCED_WRITE);
        var covered = mutations().map(it -> it.getAnnotation(Violates.class)).toList();
        assertThat(covered.stream().map(Violates::guarantee)).contains(Guarantee.values());
        assertThat(covered.stream().map(Violates::kind)).containsAll(EnumSet.complementOf(allowed));
    }

    @Test
    void aLostResponseIsNeverAViolation() {
        for (int seed = 0; seed < VALID.size(); seed++) {
            var history = new HistoryEditor(VALID.get(seed), seed);
            for (int i = 0; i < 20; i++) {
                // The first write after healing decides about recovery.
                var operation = history.operation(
                        it -> it.reply().served() && !it.request().toString().startsWith("put healed"));
                history.reply(operation, OpReply.error(OpReply.Outcome.UNKNOWN, "timed out"));
            }
            assertThat(history.verdict().results())
                    .as("seed %d", FIRST + seed)
                    .noneMatch(it -> it.validity() == Validity.BROKEN);
        }
    }

    @ParameterizedTest
    @CsvSource({"turtle2, 5", "turtle1, 2"})
    void aLateKeepaliveAtAFollowerOrAStalledLeaderIsNoViolation(String member, int servedSeconds) {
        var history = new HistoryEditor(VALID.getFirst(), 0);
        LeaseMutations.addLateKeepAlive(history, member, servedSeconds);
        assertThat(history.verdict().results()).noneMatch(it -> it.validity() == Validity.BROKEN);
    }

    @Test
    void anInjectedAnomalyThatLeftNoTraceIsNotKept() {
        var history = new HistoryEditor(VALID.getFirst(), 0);
        history.lines.removeIf(it -> it instanceof HistoryLine.Injected || it instanceof HistoryLine.Healed);
        // Without their fault, the requests that have timed out during it would violate availability.
        history.lines.removeIf(MutatedHistoriesTest::isRequestDuringOutage);
        assertThat(history.verdict().validity()).isEqualTo(Validity.KEPT);

        var begin = (HistoryLine.Begin) history.lines.getFirst();
        var title = "A lab" + HistoryLine.Begin.ANOMALY_MARK + "stale-read.";
        history.replace(begin, HistoryBuilder.begin(2, title, begin.members(), begin.recovery()));

        assertThat(history.verdict().validity()).isEqualTo(Validity.UNPROVED);
        assertThat(history.verdict().reason()).contains("was not detected");
    }

    private static boolean isRequestDuringOutage(HistoryLine line) {
        return line instanceof HistoryLine.Operation operation
                && operation.request().writes().stream().anyMatch(it -> it.key().equals(EpisodeGenerator.OUTAGE_KEY));
    }
}
