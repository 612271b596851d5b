package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.Step;
import turtlelab.classroom.lesson.check.Learned;

/**
 * The unparsed files of one lesson.
 * @param folder the directory name: {@code 09-lonely-leader}
 * @param place its location, for messages
 */
public record Draft(String folder, String place, Map<String, String> files) {
    /**
 * The lesson definition.
 */
    public static final String RULES = "lesson.yaml";

    /**
 * The text that learners read.
 */
    public static final String TEXT = "text.md";

    /**
 * The pattern of directory names.
 */
    public static final String FOLDER = "[a-z0-9]+(-[a-z0-9]+)*";

    /** The names of files: those two, and translations such as {@code text.de.md}. */
    static final String FILE = "lesson\\.yaml|text(\\.[a-z]{2,3})?\\.md";

    private static final List<String> OF_LESSON =
            List.of("title", "goal", "minutes", "after", "start", "learn", "steps", "why");
    private static final List<String> OF_STEP =
            List.of("name", "start", "predict", "check", "hints", "solve");
    private static final int MOST_MINUTES = 240;

    /** The name of the lesson: that of its folder without the number. */
    public String name() {
        return withoutNumber(folder);
    }

    private static String withoutNumber(String folder) {
        return folder.replaceFirst("^[0-9]+-", "");
    }

    /**
 * Returns a copy with a single text, in this language if available.
 */
    public Draft in(String language) {
        var text = files.getOrDefault("text.%s.md".formatted(language), file(TEXT));
        return new Draft(folder, place, Map.of(RULES, file(RULES), TEXT, text));
    }

    /**
 * Parses the lesson and validates its translations.
 * @throws BadLesson at the first error
 */
    public Lesson read() {
        var root = Part.root(place + "/" + RULES, file(RULES));
        root.allow(OF_LESSON);
        var steps = root.get("steps").someItems();
        var names = names(steps);
        var prose = prose(TEXT, names, root);
        files.keySet().stream()
                .filter(it -> it.endsWith(".md"))
                .forEach(it -> prose(it, names, root));
        return new Lesson(
                name(),
                root.get("title").text(),
                root.get("goal").text(),
                root.get("minutes").number(1, MOST_MINUTES),
                root.get("after").ifThere(Part::text).map(Draft::withoutNumber),
                Starts.read(root.get("start")),
                learned(root.get("learn")),
                steps.stream().map(step -> step(step, prose)).toList(),
                root.get("why").text());
    }

    private String file(String name) {
        var text = files.get(name);
        if (text == null) {
            throw new BadLesson(
                    "%s has no %s: `labctl lesson new` shows what it needs".formatted(place, name));
        }
        return text;
    }

    private Prose prose(String name, List<String> steps, Part root) {
        return Prose.read(place + "/" + name, file(name), steps, root.learned());
    }

    private static List<String> names(List<Part> steps) {
        var names = new ArrayList<String>();
        for (var step : steps) {
            step.allow(OF_STEP);
            var name = step.get("name");
            if (names.contains(name.text())) {
                throw name.wrong("two steps are called '%s': rename one".formatted(name.text()));
            }
            names.add(name.text());
        }
        return names;
    }

    private static Map<String, Learned> learned(Part all) {
        var learned = new HashMap<String, Learned>();
        for (var name : all.keys()) {
            var part = all.get(name);
            part.allow(List.of("ran", "said"));
            if (!part.get("said").text().contains(Learned.GAP)) {
                throw part.get("said").wrong("write {} in place of the value to capture");
            }
            learned.put(name, new Learned(part.get("ran").text(), part.get("said").text()));
        }
        return Map.copyOf(learned);
    }

    private static Step step(Part part, Prose prose) {
        var name = part.get("name").text();
        var _ = part.get("solve").someItems();
        return new Step(
                name,
                prose.of(name).orElseThrow(),
                prose.of(name + Prose.RECORDED),
                part.get("start").ifThere(Starts::read),
                part.get("predict").ifThere(Draft::question),
                part.get("check").someItems().stream().map(Checks::condition).toList(),
                part.get("hints").items().stream().map(Part::text).toList(),
                Lines.all(part.get("solve")));
    }

    private static Step.Question question(Part part) {
        part.allow(List.of("ask", "answers", "right", "because"));
        var answers = part.get("answers").someItems().stream().map(Part::text).toList();
        int right = answers.indexOf(part.get("right").oneOf("answer", answers)) + 1;
        return new Step.Question(
                part.get("ask").text(), answers, right, part.get("because").text());
    }
}
