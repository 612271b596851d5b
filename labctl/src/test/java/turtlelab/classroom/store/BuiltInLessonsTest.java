package turtlelab.classroom.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonMarkdown;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.LessonPlaceholders;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.classroom.lesson.engine.StepVerdict;
import turtlelab.classroom.lesson.format.LessonCommands;
import turtlelab.classroom.lesson.format.LessonTextLinter;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.lesson.run.CheckedStep;
import turtlelab.common.labcontrol.SafetyRule;

class BuiltInLessonsTest {
    @Test
    void theLessonsAreBuiltInAndEachHasWhatANewcomerNeeds() {
        var lessonCatalog = BuiltInLessons.fromClassPath("lessons");
        assertThat(lessonCatalog.names()).startsWith("first-cluster").contains("at-three", "backup");
        for (var rawLesson : lessonCatalog.sources()) {
            var lesson = rawLesson.parse();
            var earlier = lessonCatalog.names().subList(0, lessonCatalog.names().indexOf(lesson.name()));
            assertThat(lesson.after().stream().toList()).as(lesson.name()).isSubsetOf(earlier);
            assertThat(lesson.minutes()).isBetween(5, 20);
            assertThat(lesson.steps())
                    .as(lesson.name())
                    .anyMatch(step -> step.predict().isPresent())
                    .noneMatch(step -> step.hints().isEmpty())
                    .noneMatch(
                            step -> step.lines(LessonStep.Variant.ALTERNATIVE).isEmpty())
                    .noneMatch(step -> step.lines(LessonStep.Variant.WRONG).isEmpty());
            assertThat(LessonTextLinter.findProblems(rawLesson))
                    .as(lesson.name())
                    .isEmpty();
            assertThat(lesson.track()).as(lesson.name()).isNotEmpty();
            assertThat(lesson.steps().stream().flatMap(it -> LessonMarkdown.commands(it.text()).stream()))
                    .as("commands that the page can run, and a shell after `labctl env`")
                    .noneMatch(it -> it.matches("etcdctl .*--(endpoints|cacert|cert|key)\\b.*"))
                    .allMatch(it -> LessonCommands.ofText(it).isPresent());
            assertThat(Stream.of(CheckKeyword.RAN, CheckKeyword.READ, CheckKeyword.WRITE)
                            .flatMap(it -> lesson.values(it).stream()))
                    .as("typed commands that %s grades", lesson.name())
                    .isSubsetOf("check");
        }
    }

    @Test
    void theyAreFoundInAJarThatListsNoFolders(@TempDir Path folder) throws IOException {
        var jar = folder.resolve("a b.jar");
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar), UTF_8)) {
            for (var name : List.of("x/README.md", "x/01-one/lesson.yaml", "y/02-two/lesson.yaml")) {
                zip.putNextEntry(new ZipEntry(name));
            }
        }
        var anchor = URI.create("jar:" + jar.toUri() + "!/x/README.md").toURL();
        assertThat(BuiltInLessons.around(anchor).names()).containsExactly("one");
    }

    @Test
    void eachTrackHasALessonThatShowsNoCommand() {
        var lessons = BuiltInLessons.fromClassPath("lessons").sources().stream()
                .map(RawLesson::parse)
                .toList();

        assertThat(lessons)
                .filteredOn(BuiltInLessonsTest::showsNoCommand)
                .map(Lesson::track)
                .containsAll(lessons.stream().map(Lesson::track).toList());
    }

    private static boolean showsNoCommand(Lesson lesson) {
        return lesson.steps().stream()
                .allMatch(step -> LessonMarkdown.commands(step.text()).isEmpty());
    }

    @Test
    void eachSafetyRuleHasAChallengeWhoseMovesAreRepeated() {
        var challenges = BuiltInLessons.fromClassPath("lessons").sources().stream()
                .map(RawLesson::parse)
                .filter(it -> it.steps().getLast().repeatsMoves())
                .toList();

        assertThat(challenges)
                .map(it -> it.lessonSetup().ruleOff().orElseThrow())
                .containsExactly(SafetyRule.values());
        assertThat(challenges).allMatch(it -> it.startOf(2).ruleOff().isEmpty() && it.firstToReplay(2) == 1);
    }

    private static Stream<LessonStep> allSteps() {
        return BuiltInLessons.fromClassPath("lessons").sources().stream().flatMap(it -> it.parse().steps().stream());
    }

    @Test
    void eachGoalHasANearMiss() {
        assertThat(allSteps().filter(it -> it.text().contains("**Goal")))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it.lines(LessonStep.Variant.NEAR_MISS))
                        .as(it.name())
                        .isNotEmpty());
    }

    /** The solution is what {@code lesson test} plays. */
    @Test
    void theCommandsOfAHintAreThoseOfTheSolution() {
        assertThat(allSteps()).allSatisfy(step -> {
            var hinted = LessonMarkdown.commands(step.hints().getLast()).stream()
                    .map(it -> LessonCommands.ofText(it).orElseThrow())
                    .toList();
            var solution = step.lines(LessonStep.Variant.SOLVE).stream()
                    .filter(it -> !(it instanceof LessonLine.Until || it instanceof LessonLine.Answer))
                    .toList();
            assertThat(hinted).as(step.name()).isIn(List.of(), solution);
        });
    }

    @Test
    void theCommandsOfAHintCanBeRunOnceItIsRevealed() {
        var lesson = BuiltInLessons.fromClassPath("lessons")
                .find("replication")
                .orElseThrow()
                .parse();
        var progress = LessonProgress.begin(lesson.name(), 10, 5, 0).before(4).hinted();
        var placeholders = new LessonPlaceholders(ObservedLab.NOTHING, Map.of());
        var session = new CheckedStep(lesson, progress, placeholders, false, StepVerdict.MET, Optional.empty());

        assertThat(session.commands()).isEmpty();
        assertThat(session.with(progress.hinted()).commands())
                .containsExactly("labctl time deliver --kind append-accepted");
    }

    @Test
    void neitherYesNorNoIsASafeGuess() {
        var right = allSteps()
                .flatMap(it -> it.predict().stream())
                .filter(it -> it.answers().equals(List.of("yes", "no")))
                .map(LessonStep.Question::right)
                .toList();

        assertThat(right).filteredOn(it -> it == 1).hasSizeBetween(right.size() * 2 / 5, right.size() * 3 / 5);
    }
}
