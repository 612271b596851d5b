package turtlelab.classroom.lesson.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.classroom.lesson.engine.EngineFixtures.at;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.etcdctl.EtcdctlLine;

class LessonEngineTest {
    private static final String NEW_LAB = "REMOVE_LAB, DELETE_RECORDING, CREATE_LAB, PREPARE_STEP";

    private static String describe(LessonEngine.Transition transition) {
        return transition.effects().stream().map(LessonEngineTest::describe).collect(Collectors.joining(", "));
    }

    private static String describe(LessonEffect effect) {
        return switch (effect) {
            case LessonEffect.Action it -> it.name();
            case LessonEffect.StoreLesson(var progress) -> "store step " + progress.step();
            case LessonEffect.UpdateProgress(var event) -> event.getClass().getSimpleName();
            case LessonEffect.RepeatMove(var move) -> "repeat " + move.describe();
            case LessonEffect.RequireNodes(var nodes) ->
                "as " + nodes.get("turtle1").log();
        };
    }

    private static LessonState after(LessonState state, LessonEvent... events) {
        var current = state;
        for (var event : events) {
            current = LessonEngine.next(current, event).state();
        }
        return current;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | store step 1, %s
            2 | store step 1, %s, SOLVE_STEP, StepLeft, PREPARE_STEP
            3 | store step 3, %s
            4 | store step 3, %s, SOLVE_STEP, SAVE_CHALLENGE, StepLeft, REMOVE_LAB, CREATE_LAB, REPEAT_CHALLENGE, \
            PREPARE_STEP
            """)
    void aLaterStepIsReachedByTheSolutionsSinceItsLab(int step, String effects) {
        var transition = LessonEngine.next(at(2), new LessonEvent.Started(step, 99));

        assertThat(describe(transition)).isEqualTo(effects.formatted(NEW_LAB));
        assertThat(transition.state().progress())
                .isEqualTo(LessonProgress.begin("small", 5, 4, 99).before(step));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void aStepThatDoesNotExistIsRefused(int step) {
        assertThatThrownBy(() -> after(at(1), new LessonEvent.Retried(step, 0)))
                .hasMessage("small has no step %d: use 1 to 4", step);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | false | StepLeft, PREPARE_STEP
            2 | true  | StepLeft, REMOVE_LAB, CREATE_LAB, PREPARE_STEP
            3 | true  | SAVE_CHALLENGE, StepLeft, REMOVE_LAB, CREATE_LAB, REPEAT_CHALLENGE, PREPARE_STEP
            """)
    void theNextStepGetsANewLabOnlyIfItHasOne(int from, boolean replacesLab, String effects) {
        var transition = LessonEngine.next(at(from), new LessonEvent.Advanced());

        assertThat(describe(transition)).isEqualTo(effects);
        assertThat(transition.replacesLab()).isEqualTo(replacesLab);
        assertThat(transition.state().progress().step()).isEqualTo(from + 1);
    }

    @Test
    void onlyAStepThatIsLeftUnmetCountsAsSkipped() {
        assertThat(after(at(1), new LessonEvent.StepLeft()).progress().skipped())
                .isOne();
        assertThat(after(at(1), new LessonEvent.StepMet(30), new LessonEvent.StepLeft())
                        .progress()
                        .skipped())
                .isZero();
        assertThat(after(at(1), new LessonEvent.StepPassed()).progress())
                .extracting(LessonProgress::step, LessonProgress::skipped)
                .containsExactly(2, 0);
    }

    @Test
    void anUnmetStepMayBeLeftOnlyAfterTheParticipantWasTold() {
        assertThat(after(at(1), new LessonEvent.CheckRequested()).progress().mayBeLeft())
                .isFalse();
        assertThat(after(at(1), new LessonEvent.ResultShown()).progress().mayBeLeft())
                .isTrue();
        assertThat(after(at(1), new LessonEvent.StepMet(30)).progress().mayBeLeft())
                .isTrue();
    }

    @Test
    void aCheckIsAnAttemptAndTellsOnlyASuccess() {
        var failed = after(at(1), new LessonEvent.CheckRequested(), new LessonEvent.CheckRequested());
        var passed = after(
                        failed,
                        new LessonEvent.StepMet(30),
                        new LessonEvent.StepMet(40),
                        new LessonEvent.CheckRequested())
                .progress();

        assertThat(failed.progress().failedInARow()).isEqualTo(2);
        assertThat(passed)
                .extracting(LessonProgress::attempts, LessonProgress::failedInARow, LessonProgress::lastMet)
                .containsExactly(3, 0, 30L);
        assertThat(passed.here().told()).isTrue();
    }

    @Test
    void observationsCountOnceTheStepIsPrepared() {
        var initial = LessonState.initial(EngineFixtures.LESSON, 10);

        assertThat(initial.progress().hasBegun()).isFalse();
        assertThat(after(initial, new LessonEvent.StepPrepared(25))
                        .progress()
                        .here()
                        .began())
                .isEqualTo(25);
    }

    @Test
    void hintsEndWithTheLastOne() {
        var hint = new LessonEvent.HintRequested();
        assertThat(after(at(1), hint).progress().hints()).isOne();
        assertThat(after(at(1), hint, hint, hint).progress().hints()).isEqualTo(2);
    }

    @Test
    void aPredictionMustBeOneOfTheAnswers() {
        assertThat(after(at(1), new LessonEvent.Predicted(1)).progress().here().chosen())
                .isOne();
        assertThat(after(at(1), new LessonEvent.Predicted(2)).progress().here().chosen())
                .isEqualTo(2);
        assertThatThrownBy(() -> after(at(1), new LessonEvent.Predicted(0))).hasMessageContaining("use 1 to 2");
        assertThatThrownBy(() -> after(at(1), new LessonEvent.Predicted(3))).hasMessageContaining("use 1 to 2");
        assertThatThrownBy(() -> after(at(2), new LessonEvent.Predicted(1))).hasMessageContaining("no question");
    }

    @Test
    void aRetryKeepsTheHintsOfItsOwnStepOnly() {
        var earlier = after(at(1), new LessonEvent.HintRequested(), new LessonEvent.CheckRequested());
        var retry = LessonEngine.next(earlier, new LessonEvent.Retried(1, 99));
        var restored = new LessonEvent.CountsRestored(earlier.progress());

        assertThat(describe(retry)).isEqualTo("store step 1, " + NEW_LAB + ", CountsRestored");
        assertThat(retry.state().progress().here().hints()).isOne();
        assertThat(after(at(2), restored).progress())
                .extracting(
                        LessonProgress::attempts,
                        LessonProgress::hints,
                        it -> it.here().hints())
                .containsExactly(1, 1, 0);
    }

    @Test
    void anUndoRepeatsTheKeptMovesThroughTheirSteps() {
        var state = at(
                2, "kill turtle3", "+kill turtle2", "STEP", "ctl lease grant 600", "start turtle2", "+start turtle3");

        var undo = LessonEngine.next(state, new LessonEvent.Undone(OptionalInt.empty(), 99));

        assertThat(describe(undo))
                .isEqualTo("store step 1, " + NEW_LAB + ", CountsRestored"
                        + ", CHECK_STEP, repeat kill turtle3, repeat kill turtle2"
                        + ", CHECK_STEP, StepPassed, PREPARE_STEP, CountsRestored"
                        + ", CHECK_STEP, repeat lease grant 600, as before start turtle2");
        assertThat(undo.state().progress().step()).isEqualTo(2);
        assertThat(undo.state().moves().listUndoable()).hasSize(3);
    }

    @Test
    void anUndoCanLeadBackIntoTheStepBefore() {
        var undo = new LessonEvent.Undone(OptionalInt.of(1), 99);
        assertThat(after(at(2, "kill turtle3", "STEP", "start turtle3"), undo)
                        .progress()
                        .step())
                .isOne();
    }

    @Test
    void anUndoGoesBackNoFurtherThanTheStepOfItsLab() {
        var undo = LessonEngine.next(at(3, "kill turtle1"), new LessonEvent.Undone(OptionalInt.empty(), 99));
        assertThat(describe(undo)).isEqualTo("store step 3, " + NEW_LAB + ", CountsRestored, as before kill turtle1");
    }

    @Test
    void aTransactionWithoutItsInputIsNotRepeatedButCanBeTakenBack() {
        var state = at(1, "kill turtle3", "ctl txn", "kill turtle2");

        assertThatThrownBy(() -> after(state, new LessonEvent.Undone(OptionalInt.empty(), 0)))
                .hasMessageContainingAll("move 2 cannot be repeated", "undo --from 2");
        assertThat(after(state, new LessonEvent.Undone(OptionalInt.of(2), 0))
                        .moves()
                        .moves())
                .hasSize(1);
    }

    static Stream<String> listChangingCommands() {
        return EtcdctlLine.listCommands().keySet().stream()
                .filter(it -> it.matches("v[23] .*")
                        && new ParsedCommand(it, Map.of(), List.of()).effect().isChange())
                .map(it -> "ctl" + it.substring(2));
    }

    @ParameterizedTest
    @MethodSource("listChangingCommands")
    void everyWritingCommandIsRepeatedWhenTheMoveAfterItIsUndone(String command) {
        var words = List.of(command.split(" ", -1));
        var write = new Move(
                Move.kindOf(ParsedCommand.ofRecorded(words)).orElseThrow(),
                words,
                Map.of(),
                false,
                0,
                List.of(),
                "input");
        var moves = new MoveHistory(List.of(write, EngineFixtures.move("kill turtle2")));

        var undo = LessonEngine.next(
                new LessonState(EngineFixtures.LESSON, at(1).progress(), moves),
                new LessonEvent.Undone(OptionalInt.empty(), 0));

        assertThat(undo.effects()).contains(new LessonEffect.RepeatMove(write));
    }
}
