package turtlelab.labctl.teach.agenda;

import com.google.common.html.HtmlEscapers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import turtlelab.classroom.lesson.IncidentDefinition;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.MarkdownHtml;
import turtlelab.classroom.lesson.check.LessonPlaceholders;
import turtlelab.classroom.lesson.check.ObservedLab;

/**
 * A writer of an agenda as one printable HTML page.
 *
 * @param hasAnswers whether it is the trainer's copy, with answers, hints and solutions
 */
public record HandoutWriter(AgendaPlan plan, boolean hasAnswers) {
    private static final String PAGE = """
<!doctype html>
<html lang="en"><meta charset="utf-8"><title>%s</title>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
body { font: 11pt/1.4 system-ui, sans-serif; max-width: 48em; margin: 2em auto; }
h2 { break-before: page; } h3 { break-after: avoid; } code { overflow-wrap: anywhere; }
blockquote { margin: 1em 0; padding: 0 1em; border: 1px solid; break-inside: avoid; }
td, th { padding: 0.1em 1.5em 0.1em 0; text-align: left; } pre { white-space: pre-wrap; }
</style>
%s
</html>
""";

    /** A placeholder without a value is written in capitals. */
    private static final LessonPlaceholders CAPITALS =
            new LessonPlaceholders(ObservedLab.NOTHING, Map.of("etcdutl", "etcdutl"));

    public String render() {
        var title = plan.agenda().title() + (hasAnswers ? " (trainer's copy)" : "");
        var parts = new ArrayList<>(List.of(
                "# " + title, schedule(), "Words in capitals, such as TURTLE1, stand for values of your own lab."));
        for (var entry : plan.entries()) {
            for (var exercise : entry.exercises()) {
                if (!exercise.isIncident()) {
                    addLesson(exercise.parse(), parts);
                } else if (hasAnswers) {
                    addIncident(exercise.parseIncident(), parts);
                }
            }
        }
        // Each part is rendered alone, so that an open fence in one text cannot swallow the rest.
        var body = parts.stream().map(CAPITALS::expand).map(MarkdownHtml::of).collect(Collectors.joining("\n"));
        return PAGE.formatted(HtmlEscapers.htmlEscaper().escape(title), body);
    }

    private String schedule() {
        var table = new StringBuilder("| time | what | engine |\n| --- | --- | --- |\n");
        for (var entry : plan.entries()) {
            var item = entry.item();
            var what = switch (item.kind()) {
                case "lesson" ->
                    "%s (`%s`)".formatted(entry.lessons().getFirst().title(), item.name());
                case "incident" -> hasAnswers ? "incident `" + item.name() + "`" : "an incident";
                default -> "break";
            };
            table.append("| %s | %s | %s |\n".formatted(entry.time(), what.replace("|", "\\|"), item.engine()));
        }
        return table.toString();
    }

    private void addLesson(Lesson lesson, List<String> parts) {
        parts.addAll(List.of("## " + lesson.title(), lesson.goal()));
        for (int number = 1; number <= lesson.steps().size(); number++) {
            var step = lesson.step(number);
            parts.addAll(List.of("### Step " + number, step.text()));
            step.predict().map(this::prediction).ifPresent(parts::add);
            step.question()
                    .ifPresent(it ->
                            parts.add("> **Question:** %s %s".formatted(it.ask(), String.join(" / ", it.choices()))));
            if (hasAnswers) {
                step.hints().forEach(it -> parts.add("**Hint:** " + it));
                parts.addAll(List.of("**Solution:**", solution(step)));
            }
        }
        if (hasAnswers) {
            parts.add("**The point:** " + lesson.why());
        }
    }

    private String prediction(LessonStep.Question question) {
        var lines = new ArrayList<>(List.of("**Predict:** " + question.ask()));
        for (int i = 0; i < question.answers().size(); i++) {
            lines.add((hasAnswers && i + 1 == question.right() ? "☑ " : "☐ ")
                    + question.answers().get(i));
        }
        if (hasAnswers) {
            lines.add(question.because());
        }
        return "> " + String.join("\n>\n> ", lines);
    }

    private static void addIncident(IncidentDefinition definition, List<String> parts) {
        var incident = definition.incident();
        parts.addAll(List.of(
                "## Incident " + incident.name(),
                "The nodes are drawn at random for each participant.",
                incident.pager(),
                "**Cause:** " + incident.debrief().cause(),
                "**Solution:**",
                solution(definition.lesson().step(IncidentDefinition.REPAIR))));
    }

    private static String solution(LessonStep step) {
        var lines = step.lines(LessonStep.Variant.SOLVE).stream().map(HandoutWriter::describe);
        return lines.map(it -> "    " + it).collect(Collectors.joining("\n"));
    }

    private static String describe(LessonLine line) {
        return switch (line) {
            case LessonLine.Run run ->
                (run.input().isEmpty()
                                ? ""
                                : "printf '%s' | ".formatted(run.input().replace("\n", "\\n")))
                        + (LessonLine.Run.CLIENTS.contains(run.command()) ? "" : "labctl ")
                        + String.join(" ", run.args());
            case LessonLine.Timed(var run) -> "time " + describe(run);
            case LessonLine.Background(var run) -> describe(run) + " &";
            case LessonLine.HttpGet(var url, var filter) ->
                "curl -s " + url + (filter.isEmpty() ? "" : " | grep " + filter);
            case LessonLine.Answer(var text) -> "labctl lesson answer " + text;
            case LessonLine.Until(var state) -> "(wait for " + state + ")";
            case LessonLine.Operation it -> "(%s %s)".formatted(it.kind(), it.subject());
        };
    }
}
