package turtlelab.classroom.lesson.format;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import turtlelab.classroom.incident.Incident;
import turtlelab.classroom.lesson.IncidentDefinition;
import turtlelab.classroom.lesson.IncidentRoles;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.StepCondition;
import turtlelab.common.labcontrol.CrashDetection;

/** A parser for a lesson file that has the section {@code incident} in place of steps. */
final class IncidentParser {
    static final String SECTION = "incident";
    static final List<String> HEADINGS = List.of("pager", "cause", "repair", "worse");

    private static final List<String> FILE_KEYS = List.of("title", "minutes", "needs", "start", "learn", SECTION);
    private static final List<String> KEYS =
            List.of("par-steps", "loses-orders", "canary", "symptoms", "check", "hints", "solve", "signs");
    private static final int MIN_NODES = 3;
    private static final int MAX_MINUTES = 60;
    private static final int MAX_STEPS = 100;

    private IncidentParser() {}

    static IncidentDefinition read(String name, LessonYaml root, LessonText text, IncidentRoles roles) {
        root.allow(FILE_KEYS);
        var yaml = root.get(SECTION);
        yaml.allow(KEYS);
        var incident = describe(name, root, text);
        var symptoms = yaml.get("symptoms").nonEmptyItems().stream()
                .map(ConditionParser::condition)
                .toList();
        var check = yaml.get("check").items().stream()
                .map(IncidentParser::repairCondition)
                .toList();
        var _ = yaml.get("solve").nonEmptyItems();
        var steps = List.of(
                step("symptoms", symptoms, List.of()), step("repair", check, LessonLineParser.all(yaml.get("solve"))));
        var lesson = new Lesson(
                name,
                incident.headline(),
                "",
                RawLesson.requirements(root),
                "",
                incident.par().minutes(),
                Optional.empty(),
                setup(root.get("start")),
                CaptureParser.all(root.get("learn")),
                steps,
                "",
                CrashDetection.CONNECTION,
                false,
                true);
        boolean losesOrders = yaml.get("loses-orders")
                .map(it -> it.oneOf("value", List.of("true", "false")).equals("true"))
                .orElse(false);
        return new IncidentDefinition(
                lesson,
                incident,
                losesOrders,
                yaml.get("canary")
                        .map(it -> ConditionParser.valid(CheckKeyword.NODE, it))
                        .orElse(roles.other()));
    }

    private static Incident describe(String name, LessonYaml root, LessonText text) {
        var yaml = root.get(SECTION);
        var par = new Incident.Par(
                root.get("minutes").number(1, MAX_MINUTES),
                yaml.get("par-steps").number(1, MAX_STEPS));
        var signs = yaml.get("signs").nonEmptyItems().stream()
                .map(IncidentParser::sign)
                .toList();
        return new Incident(
                name,
                root.get("title").text(),
                paragraph(text, "pager"),
                par,
                yaml.get("hints").nonEmptyItems().stream().map(LessonYaml::text).toList(),
                new Incident.Debrief(
                        paragraph(text, "cause"), signs, paragraph(text, "repair"), paragraph(text, "worse")));
    }

    private static LessonSetup setup(LessonYaml yaml) {
        var setup = LessonSetupParser.read(yaml);
        if (setup.size() < MIN_NODES) {
            throw yaml.error("an incident needs three nodes or more: write 'nodes: 3' under 'start'");
        }
        for (var key : List.of("serve", "first", "engine")) {
            if (yaml.get(key).isPresent()) {
                throw yaml.get(key).error("only a lesson has '%s': remove it".formatted(key));
            }
        }
        return setup;
    }

    /** Nothing observes the lab while the participant works. */
    private static StepCondition repairCondition(LessonYaml yaml) {
        var condition = ConditionParser.condition(yaml);
        if (!condition.when().isAboutNow()) {
            throw yaml.error("a repair is judged by its result: use 'now' or 'not-now'");
        }
        return condition;
    }

    private static Incident.Symptom sign(LessonYaml yaml) {
        yaml.allow(List.of("command", "matches", "shows"));
        return new Incident.Symptom(
                yaml.get("command").text(),
                yaml.get("matches").text(),
                yaml.get("shows").text());
    }

    private static LessonStep step(String name, List<StepCondition> check, List<LessonLine> solution) {
        return new LessonStep(
                name,
                "",
                Optional.empty(),
                Set.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                check,
                List.of(),
                Map.of(LessonStep.Variant.SOLVE, solution),
                false);
    }

    private static String paragraph(LessonText text, String heading) {
        return text.of(heading).orElseThrow().replaceAll("\\s+", " ");
    }
}
