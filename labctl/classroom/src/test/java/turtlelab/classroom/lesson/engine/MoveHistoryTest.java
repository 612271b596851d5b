package turtlelab.classroom.lesson.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.classroom.slowmotion.MoveLog;

class MoveHistoryTest {

    private static final List<String> TO_2 = List.of("turtle3", "turtle2", "pre-vote");
    private static final List<String> TO_3 = List.of("turtle2", "turtle3", "pre-vote");
    private static final List<String> GRANT = List.of("turtle2", "turtle3", "pre-vote-granted");
    private static final Move TIMEOUT = new Move(Move.Kind.TIMEOUT, List.of("turtle2"), Map.of(), false);
    private static final Move STEP = new Move(Move.Kind.STEP, List.of(), Map.of(), false);
    private static final Move FIRST = move(Move.Kind.DELIVER, TO_2, List.of(TO_3, TO_2));
    private static final LessonStep PRE_VOTES =
            step("time deliver --kind pre-vote --all", "time deliver --kind=pre-vote-granted --all");

    private static Move move(Move.Kind kind, List<String> message, List<List<String>> held) {
        return new Move(kind, Stream.concat(message.stream(), Stream.of("0")).toList(), Map.of(), false, 7, held, "");
    }

    private static LessonStep step(String... solution) {
        var lines = Stream.of(solution)
                .<LessonLine>map(it -> new LessonLine.Run(List.of(it.split(" ", -1)), false, ""))
                .toList();
        return new LessonStep(
                "step",
                "",
                Optional.empty(),
                Set.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Map.of(LessonStep.Variant.SOLVE, lines),
                false);
    }

    private static Optional<Integer> departure(LessonStep step, Move... moves) {
        return new MoveHistory(List.of(moves)).findDeparture(step).map(LabEvent.UndoableMove::number);
    }

    @Test
    void aDeadEndLeadsBackToTheMistakeAndNotToTheLastMove() throws Exception {
        var mistake = move(Move.Kind.DROP, TO_3, List.of(TO_3, GRANT));
        assertThat(departure(PRE_VOTES, TIMEOUT, STEP, FIRST, mistake, move(Move.Kind.DELIVER, GRANT, List.of(GRANT))))
                .contains(3);
    }

    @Test
    void aMoveOfTheNextLineComesTooEarlyWhileThisOneHasMessagesLeft() throws Exception {
        assertThat(departure(PRE_VOTES, FIRST, move(Move.Kind.DELIVER, GRANT, List.of(TO_3, GRANT))))
                .contains(2);
    }

    @Test
    void aMessageMayNotOvertakeAnotherToTheSameNode() throws Exception {
        var step = step("time timeout turtle2", "time", "time deliver --among turtle2,turtle3 --until-idle");
        assertThat(departure(step, TIMEOUT, FIRST)).isEmpty();
        assertThat(departure(step, TIMEOUT, FIRST, move(Move.Kind.DELIVER, GRANT, List.of(TO_3, GRANT))))
                .contains(3);
    }

    @Test
    void theNextMessageIsNamedOnlyOnTheRoute() throws Exception {
        var second = move(Move.Kind.DELIVER, TO_3, List.of(TO_3, GRANT));
        assertThat(new MoveHistory(List.of(FIRST, second)).listNextMessages(PRE_VOTES))
                .flatMap(LabEvent.MessagePattern::kinds)
                .containsExactly("pre-vote-granted");
        assertThat(new MoveHistory(List.of(FIRST, TIMEOUT)).listNextMessages(PRE_VOTES))
                .isEmpty();
    }

    @Test
    void anyMoveUpToTheResumptionOfTimeCanBeTakenBack() throws Exception {
        var history = new MoveHistory(
                List.of(TIMEOUT, STEP, FIRST, new Move(Move.Kind.RESUME, List.of(), Map.of(), false), TIMEOUT));
        assertThat(history.planUndo(OptionalInt.of(2)).kept()).containsExactly(TIMEOUT, STEP);
        assertThatThrownBy(() -> history.planUndo(OptionalInt.of(4))).hasMessageContaining("no move 4");
        assertThatThrownBy(() -> history.planUndo(OptionalInt.of(0))).hasMessageContaining("no move 0");
    }

    @Test
    void theMovesOfThisAndOfEarlierReleasesAreRead(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("moves"), """
        {"kind":"TIMEOUT","words":["turtle2"],"before":{},"continues":false}
        """);
        var log = new MoveLog(file);
        assertThat(log.read()).containsExactly(TIMEOUT);
        log.write(List.of(FIRST));
        assertThat(log.read()).containsExactly(FIRST);
    }
}
