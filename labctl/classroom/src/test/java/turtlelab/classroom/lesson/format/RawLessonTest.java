package turtlelab.classroom.lesson.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonStep;

class RawLessonTest {
    @Test
    void aLessonIsNamedByItsFolderAndHasTheTextOfEachStep() {
        var lesson = LessonFixtures.good().parse();
        assertThat(lesson.name()).isEqualTo("small");
        assertThat(lesson.step(1).text()).isEqualTo("Kill {leader.name}.");
        assertThat(lesson.step(1).predict().orElseThrow().right()).isEqualTo(2);
    }

    @Test
    void anUnknownWordIsRefusedWithItsLineAndTheNearestRightOne() {
        refused("healthy", "helthy", "lesson.yaml:8: 'helthy' is not a known key here: did you mean 'healthy'?");
        refused("minutes", "minuts", "lesson.yaml:3: 'minuts' is not a known key here: did you mean 'minutes'?");

        refused("right: soon", "right: sooon", "lesson.yaml:7: 'sooon' is not a known answer: did you mean");
        refused("leader.name", "leeder.name", "text.md:2: 'leeder.name' is not a known placeholder: did");
    }

    @Test
    void aValueThatCannotBeIsRefused() {
        refused("minutes: 5", "minutes: five", "lesson.yaml:3: 'minutes': 'five' is not a number");
        refused("healthy: 2", "healthy: two", "lesson.yaml:8: healthy: 'two' is not a number");
        refused("leader: turtle1", "leader: turtle4", "lesson.yaml:4: 'turtle4' is not a known running node");
        refused("goal: You can.\n", "", "lesson.yaml:1: 'goal' is missing");
    }

    @Test
    void aConditionThatCouldNeverBeMetOrAsksNothingIsRefused() {
        refused("healthy: 2", "write: ok", "lesson.yaml:8: 'write' is about an event");
        refused("healthy: 2", "value: x", "lesson.yaml:8: 'value' needs 'key' beside it");
        refused("healthy: 2", "", "lesson.yaml:8: the condition is empty");
    }

    @Test
    void aCommaThatEndsASentenceEarlyIsExplained() {
        refused("All run.", "All run, all three.", "lesson.yaml:8: a comma ends the text before");
    }

    @Test
    void aMissingOrSurplusHeadingIsRefused() {
        refused("# kill", "# kil", "text.md:1: 'kil' is not a known heading: did you mean 'kill'?");
        refused("Kill {leader.name}.", "", "text.md:2: a text is missing");
        refused("Kill {leader.name}.", "A\n# kill", "text.md:3: '# kill' appears twice");
    }

    @Test
    void aTextCannotSteerTheTerminal() {
        refused("Kill ", "Kill \033[2J", "text.md:2: the invisible character U+001B");
    }

    @Test
    void aSolutionStartsNoOtherProgram() {

        refused("kill leader", "kill leader; id", "lesson.yaml:10: no shell reads this line");
    }

    @Test
    void quotesKeepAWordTogetherAndAKeyMayBeCalledLock() {
        var lesson = LessonFixtures.with("kill leader", "ctl put lock 'a; b'").parse();
        assertThat(lesson.step(1).lines(LessonStep.Variant.SOLVE))
                .containsExactly(new LessonLine.Run(List.of("ctl", "put", "lock", "a; b"), false, ""));
    }

    @Test
    void aTranslationIsTakenWhereThereIsOneAndMustFitToo() {
        var files = new HashMap<>(LessonFixtures.good().files());
        files.put("text.de.md", "# kill\nLos.");
        var rawLesson = new RawLesson("small", "small", files);
        assertThat(rawLesson.localized("de").parse().step(1).text()).isEqualTo("Los.");
        assertThat(rawLesson.localized("fr").parse().step(1).text()).startsWith("Kill");
        files.put("text.de.md", "# los\nLos.");
        assertThatThrownBy(rawLesson::parse).hasMessageStartingWith("small/text.de.md:1:");
    }

    private static void refused(String old, String other, String message) {
        assertThatThrownBy(() -> LessonFixtures.with(old, other).parse())
                .isInstanceOf(InvalidLessonException.class)
                .hasMessageStartingWith("small/" + message);
    }
}
