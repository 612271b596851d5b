package turtlelab.classroom.lesson.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LessonTextLinterTest {
    private static final String RULES = """
            title: Small
            goal: You can.
            minutes: 5
            steps:
              - { name: one, check: [{ now: { running: 0 }, else: Stop. }], solve: [labctl stop], hints: ["%s"] }
            why: Because.
            """;

    private static List<String> lint(String text) {
        var files = Map.of(
                RawLesson.RULES,
                RULES.formatted(text),
                RawLesson.TEXT,
                "# one\n" + text,
                "text.de.md",
                "# one\n" + text);
        return LessonTextLinter.findProblems(new RawLesson("small", "small", files));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            * `labctl ctl lease timetolive {turtle1.id} --key` => is invalid
            * `labctl logs --tail many` => is invalid
            * `labctl status | grep leader` => gets no Run button
            * `etcdctl watch a` => never exits
            ![A quorum](quorum.png) => the image quorum.png
            """)
    void aProblemIsFoundInTheTextItsTranslationAndAHint(String text, String problem) {
        assertThat(lint(text)).hasSize(3).allMatch(it -> it.contains(problem));
    }

    @Test
    void aPlaceholderMayStandForANumber() {
        assertThat(lint("* `etcdctl --endpoints {turtle1} get a --rev {store-revision}`"))
                .isEmpty();
    }
}
