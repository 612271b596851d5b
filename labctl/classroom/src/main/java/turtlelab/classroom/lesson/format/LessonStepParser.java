package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.CheckKeyword;

/** A parser for one step of a lesson. */
final class LessonStepParser {
    static final List<String> KEYS = List.of(
            "name",
            "needs",
            "start",
            "before",
            "predict",
            "question",
            "check",
            "hints",
            "solve",
            "alternative",
            "wrong",
            "undo",
            "near-miss",
            "repeat-moves");

    private LessonStepParser() {}

    /** Reads all steps of a lesson that begins with this lab. */
    static List<LessonStep> all(List<LessonYaml> items, LessonText text, LessonSetup first) {
        var steps = new ArrayList<LessonStep>();
        var setup = first;
        for (var yaml : items) {
            var step = read(yaml, text, setup);
            if (step.repeatsMoves() && (steps.isEmpty() || setup.ruleOff().isEmpty())) {
                throw yaml.get("repeat-moves").error("it must follow a step whose lab has 'rule-off'");
            }
            steps.add(step);
            setup = step.start().orElse(setup);
        }
        return List.copyOf(steps);
    }

    private static LessonStep read(LessonYaml yaml, LessonText lessonText, LessonSetup before) {
        boolean repeats = yaml.get("repeat-moves")
                .map(it -> it.oneOf("value", List.of("true")))
                .isPresent();
        if (repeats && yaml.get("start").isPresent()) {
            throw yaml.get("start").error("'repeat-moves' brings its own lab: remove 'start'");
        }
        var name = yaml.get("name").text();
        var _ = yaml.get("solve").nonEmptyItems();
        var check = yaml.get("check").nonEmptyItems().stream()
                .map(ConditionParser::condition)
                .toList();
        boolean gradesAnswer = check.stream()
                .anyMatch(it -> it.clauses().get(CheckKeyword.ANSWERED).isPresent());
        if (gradesAnswer != yaml.get("question").isPresent()) {
            throw yaml.get("check").error("'question' and a clause 'answered' belong together: add the other");
        }
        return new LessonStep(
                name,
                lessonText.of(name).orElseThrow(),
                lessonText.of(name + LessonText.RECORDED),
                RawLesson.requirements(yaml),
                repeats ? Optional.of(before.withAllRules()) : yaml.get("start").map(LessonSetupParser::read),
                LessonLineParser.all(yaml.get("before")),
                yaml.get("predict").map(LessonStepParser::prediction),
                yaml.get("question").map(LessonStepParser::question),
                check,
                texts(yaml.get("hints").items()),
                Stream.of(LessonStep.Variant.values())
                        .collect(Collectors.toMap(it -> it, it -> LessonLineParser.all(yaml.get(it.toString())))),
                repeats);
    }

    private static LessonStep.Question prediction(LessonYaml yaml) {
        yaml.allow(List.of("ask", "answers", "right", "because"));
        var answers = texts(yaml.get("answers").nonEmptyItems());
        int right = answers.indexOf(yaml.get("right").oneOf("answer", answers)) + 1;
        return new LessonStep.Question(
                yaml.get("ask").text(), answers, right, yaml.get("because").text());
    }

    private static LessonStep.LiveQuestion question(LessonYaml yaml) {
        yaml.allow(List.of("ask", "choices"));
        return new LessonStep.LiveQuestion(
                yaml.get("ask").text(), texts(yaml.get("choices").items()));
    }

    private static List<String> texts(List<LessonYaml> items) {
        return items.stream().map(LessonYaml::text).toList();
    }
}
