package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.CapturePattern;

/**
 * The unparsed files of one lesson.
 *
 * @param folder the directory name: {@code 09-lonely-leader}
 * @param location its location, for messages
 */
public record RawLesson(String folder, String location, Map<String, String> files) {
    /** The lesson definition. */
    public static final String RULES = "lesson.yaml";

    /** The text that learners read. */
    public static final String TEXT = "text.md";

    /** The pattern of directory names. */
    public static final String FOLDER = "[a-z0-9]+(-[a-z0-9]+)*";

    /** The names of files: those two, and translations such as {@code text.de.md}. */
    static final String FILE = "lesson\\.yaml|text(\\.[a-z]{2,3})?\\.md";

    private static final List<String> LESSON_KEYS =
            List.of("title", "goal", "minutes", "after", "start", "learn", "steps", "why");
    private static final List<String> STEP_KEYS =
            List.of("name", "start", "predict", "check", "hints", "solve");
    private static final int MAX_MINUTES = 240;

    /** The name of the lesson: that of its folder without the number. */
    public String name() {
        return withoutNumber(folder);
    }

    private static String withoutNumber(String folder) {
        return folder.replaceFirst("^[0-9]+-", "");
    }

    /** Returns a copy with a single text, in this language if available. */
    public RawLesson localized(String language) {
        var text = files.getOrDefault("text.%s.md".formatted(language), file(TEXT));
        return new RawLesson(folder, location, Map.of(RULES, file(RULES), TEXT, text));
    }

    /**
     * Parses the lesson and validates its translations.
     *
     * @throws InvalidLessonException at the first error
     */
    public Lesson parse() {
        var root = LessonYaml.root(location + "/" + RULES, file(RULES));
        root.allow(LESSON_KEYS);
        var steps = root.get("steps").nonEmptyItems();
        var names = names(steps);
        var lessonText = prose(TEXT, names, root);
        files.keySet().stream()
                .filter(it -> it.endsWith(".md"))
                .forEach(it -> prose(it, names, root));
        return new Lesson(
                name(),
                root.get("title").text(),
                root.get("goal").text(),
                root.get("minutes").number(1, MAX_MINUTES),
                root.get("after").map(LessonYaml::text).map(RawLesson::withoutNumber),
                LessonSetupParser.read(root.get("start")),
                captures(root.get("learn")),
                steps.stream().map(step -> step(step, lessonText)).toList(),
                root.get("why").text());
    }

    private String file(String name) {
        var text = files.get(name);
        if (text == null) {
            throw new InvalidLessonException(
                    "%s has no %s: `labctl lesson new` shows what it needs"
                            .formatted(location, name));
        }
        return text;
    }

    private LessonText prose(String name, List<String> steps, LessonYaml root) {
        return LessonText.read(location + "/" + name, file(name), steps, root.captures());
    }

    private static List<String> names(List<LessonYaml> steps) {
        var names = new ArrayList<String>();
        for (var step : steps) {
            step.allow(STEP_KEYS);
            var name = step.get("name");
            if (names.contains(name.text())) {
                throw name.error("two steps are called '%s': rename one".formatted(name.text()));
            }
            names.add(name.text());
        }
        return names;
    }

    private static Map<String, CapturePattern> captures(LessonYaml all) {
        var captures = new HashMap<String, CapturePattern>();
        for (var name : all.keys()) {
            var yaml = all.get(name);
            yaml.allow(List.of("ran", "said"));
            if (!yaml.get("said").text().contains(CapturePattern.MARKER)) {
                throw yaml.get("said").error("write {} in place of the value to capture");
            }
            captures.put(name, new CapturePattern(yaml.get("ran").text(), yaml.get("said").text()));
        }
        return Map.copyOf(captures);
    }

    private static LessonStep step(LessonYaml yaml, LessonText lessonText) {
        var name = yaml.get("name").text();
        var _ = yaml.get("solve").nonEmptyItems();
        return new LessonStep(
                name,
                lessonText.of(name).orElseThrow(),
                lessonText.of(name + LessonText.RECORDED),
                yaml.get("start").map(LessonSetupParser::read),
                yaml.get("predict").map(RawLesson::question),
                yaml.get("check").nonEmptyItems().stream().map(ConditionParser::condition).toList(),
                yaml.get("hints").items().stream().map(LessonYaml::text).toList(),
                LessonLineParser.all(yaml.get("solve")));
    }

    private static LessonStep.Question question(LessonYaml yaml) {
        yaml.allow(List.of("ask", "answers", "right", "because"));
        var answers = yaml.get("answers").nonEmptyItems().stream().map(LessonYaml::text).toList();
        int right = answers.indexOf(yaml.get("right").oneOf("answer", answers)) + 1;
        return new LessonStep.Question(
                yaml.get("ask").text(), answers, right, yaml.get("because").text());
    }
}
