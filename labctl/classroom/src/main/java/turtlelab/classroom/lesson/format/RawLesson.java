package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.classroom.lesson.IncidentDefinition;
import turtlelab.classroom.lesson.IncidentRoles;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonRequirement;
import turtlelab.common.labcontrol.CrashDetection;

/**
 * The unparsed files of one lesson.
 *
 * @param folder the directory name: {@code 09-lonely-leader}
 * @param location its location, for messages
 */
public record RawLesson(String folder, String location, Map<String, String> files) {
    /** The lesson definition. */
    public static final String RULES = "lesson.yaml";

    /** The text that participants read. */
    public static final String TEXT = "text.md";

    /** The pattern of directory names. */
    public static final String FOLDER = "[a-z0-9]+(-[a-z0-9]+)*";

    /** The names of files: those two, and translations such as {@code text.de.md}. */
    static final String FILE = "lesson\\.yaml|text(\\.[a-z]{2,3})?\\.md";

    private static final List<String> LESSON_KEYS = List.of(
            "title",
            "goal",
            "minutes",
            "after",
            "start",
            "learn",
            "steps",
            "why",
            "track",
            "needs",
            "crash-detection",
            "hide-causes");

    private static final int MAX_MINUTES = 240;
    private static final Pattern INCIDENT_SECTION = Pattern.compile("(?m)^[\"']?incident[\"']? *:");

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
        return parse(CommandCheck.NONE);
    }

    private Lesson parse(CommandCheck commands) {
        var root = root(commands);
        root.allow(LESSON_KEYS);
        var steps = root.get("steps").nonEmptyItems();
        var names = names(steps);
        var lessonText = readTexts(names, root);
        var setup = LessonSetupParser.read(root.get("start"));

        return new Lesson(
                name(),
                root.get("title").text(),
                root.get("track").map(LessonYaml::text).orElse(""),
                requirements(root),
                root.get("goal").text(),
                root.get("minutes").number(1, MAX_MINUTES),
                root.get("after").map(LessonYaml::text).map(RawLesson::withoutNumber),
                setup,
                CaptureParser.all(root.get("learn")),
                LessonStepParser.all(steps, lessonText, setup),
                root.get("why").text(),
                CrashDetection.parse(root.get("crash-detection")
                        .map(it -> it.oneOf("value", List.of("connection", "timeout")))
                        .orElse("")),
                root.get("hide-causes")
                        .map(it -> it.oneOf("value", List.of("true", "false")).equals("true"))
                        .orElse(false),
                false);
    }

    /** Whether it has the section {@code incident}, even if it has mistakes. */
    public boolean isIncident() {
        return INCIDENT_SECTION.matcher(files.getOrDefault(RULES, "")).find();
    }

    /** Parses an incident in order to validate or list it. */
    public IncidentDefinition parseIncident() {
        return parseIncident(IncidentRoles.DEFAULT);
    }

    private RawLesson with(IncidentRoles roles) {
        var assigned = new TreeMap<>(files);
        assigned.replaceAll((_, text) -> roles.assign(text));
        return new RawLesson(folder, location, assigned);
    }

    /**
     * Parses an incident and validates its translations.
     *
     * @throws InvalidLessonException at the first error
     */
    public IncidentDefinition parseIncident(IncidentRoles roles) {
        return parseIncident(roles, CommandCheck.NONE);
    }

    private IncidentDefinition parseIncident(IncidentRoles roles, CommandCheck commands) {
        var assigned = with(roles);
        var root = assigned.root(commands);
        return IncidentParser.read(name(), root, assigned.readTexts(IncidentParser.HEADINGS, root), roles);
    }

    /**
     * Parses the lesson or incident, and also checks its commands.
     *
     * @throws InvalidLessonException at the first error
     */
    public void validate(CommandCheck commands) {
        var _ = isIncident() ? parseIncident(IncidentRoles.DEFAULT, commands).lesson() : parse(commands);
    }

    private LessonYaml root(CommandCheck commands) {
        return LessonYaml.root(location + "/" + RULES, file(RULES), commands);
    }

    private LessonText readTexts(List<String> headings, LessonYaml root) {
        var text = prose(TEXT, headings, root);
        files.keySet().stream().filter(it -> it.endsWith(".md")).forEach(it -> prose(it, headings, root));
        return text;
    }

    static Set<LessonRequirement> requirements(LessonYaml root) {
        return root.get("needs").items().stream().map(RawLesson::requirement).collect(Collectors.toSet());
    }

    private String file(String name) {
        var text = files.get(name);
        if (text == null) {
            throw new InvalidLessonException(
                    "%s has no %s: `labctl lesson new` shows what it needs".formatted(location, name));
        }
        return text;
    }

    private LessonText prose(String name, List<String> steps, LessonYaml root) {
        return LessonText.read(location + "/" + name, file(name), steps, root.captures());
    }

    private static List<String> names(List<LessonYaml> steps) {
        var names = new ArrayList<String>();
        for (var step : steps) {
            step.allow(LessonStepParser.KEYS);
            var name = step.get("name");
            if (names.contains(name.text())) {
                throw name.error("two steps are called '%s': rename one".formatted(name.text()));
            }
            names.add(name.text());
        }
        return names;
    }

    private static LessonRequirement requirement(LessonYaml yaml) {
        var all = List.of(LessonRequirement.values());
        var names = all.stream().map(String::valueOf).toList();
        return all.get(names.indexOf(yaml.oneOf("requirement", names)));
    }
}
