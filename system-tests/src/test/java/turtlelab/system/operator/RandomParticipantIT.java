package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.common.fixture.LongTags;
import turtlelab.labctl.lab.ProgramLocator;

/**
 * Tests that no paused lesson has a silent dead end. After random moves, either the lesson announces a dead end that
 * an undo takes back, or an expert can finish the step. {@code -Dmoves.first=N -Dmoves.seeds=N} choose the seeds, and
 * {@code -Dmoves.lessons=REGEX} the lessons.
 */
@Tag(LongTags.RANDOM_MOVES)
@EnabledOnOs(value = OS.LINUX, disabledReason = "its cleanup reads the process table from /proc")
class RandomParticipantIT {
    private static final int MAX_MOVES = 5;

    static Stream<Arguments> runs() {
        long first = Long.getLong("moves.first", 1);
        return BuiltInLessons.of(ProgramLocator.ofThisMachine(System.getenv())).sources().stream()
                .map(it -> it.parse())
                .filter(it -> it.uses("time") && it.name().matches(System.getProperty("moves.lessons", ".*")))
                .flatMap(it -> LongStream.range(first, first + Long.getLong("moves.seeds", 1))
                        .mapToObj(seed -> Arguments.of(it.name(), seed, it)));
    }

    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("runs")
    void aStepCanBeFinishedOrSaysThatItCannot(String name, long seed, Lesson lesson, @TempDir Path folder)
            throws Exception {
        var random = new SplittableRandom(seed + name.hashCode());
        try (var terminal = new OperatedLab(folder, "turtled")) {
            try (var stage = new StageObserver(folder)) {
                var player = new LessonPlayer(terminal, folder, name);
                var steps =
                        lesson.steps().stream().filter(it -> !it.repeatsMoves()).toList();
                for (var step : steps) {
                    moveAtRandom(player, random);
                    new StepFinisher(player).finish(name, step.name());
                    eventually(
                            "step " + step.name() + " is done",
                            player::check,
                            it -> it.path("met").asBoolean());
                    if (!step.equals(steps.getLast())) {
                        player.run("lesson next");
                    }
                }
                if (name.equals("replication")) { // its write must commit; other lessons can end without an OK
                    stage.awaitOk();
                }
                stage.assertNoOkPrecedesItsMajority();
            } catch (AssertionError | RuntimeException e) {
                terminal.labctl("time");
                throw new AssertionError(e + "\n" + terminal.transcript(), e);
            } finally {
                terminal.labctl("lesson stop");
            }
        }
    }

    private static void moveAtRandom(LessonPlayer player, RandomGenerator random) throws InterruptedException {
        if (player.isDeadEnd()) { // the way through the previous step has ruled this one out
            player.run("lesson retry");
            assertThat(player.isDeadEnd()).as("a dead end after a retry").isFalse();
        }
        for (int left = random.nextInt(MAX_MOVES) + 1; left > 0 && !player.isDone(); left--) {
            player.move(player.chooseMove(random));
            if (player.isDeadEnd()) {
                assertThat(player.check().at("/unmet/0").asText()).contains("labctl lesson undo");
                player.run("lesson undo");
                assertThat(player.isDeadEnd()).as("a dead end after an undo").isFalse();
                return;
            }
        }
    }
}
