package turtlelab.classroom.agenda;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.html.HtmlEscapers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import turtlelab.classroom.command.ParsedCommand;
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
            figure { margin: 1em 0; break-inside: avoid; } figcaption { font-style: italic; }
            figure table { display: inline-table; margin: 0 1em 0.5em 0; border-collapse: collapse; font-size: 9pt; }
            figure :is(td, th) { padding: 0.3em; } figure td { width: 4.4em; border: 1px solid; }
            circle { fill: none; stroke: black; } text { text-anchor: middle; }
            .leader circle { stroke-width: 4; } .stopped circle { stroke-dasharray: 4; }
            </style>
            <main>%s</main>
</html>
""";

    private static final String INTRODUCTION = """
            To join, open the link or type the command that the trainer shows. To call the trainer, press
            **Raise hand** or type `labctl room help`. Mark each prediction before you do the task below it.
            Words in capitals, such as TURTLE1, stand for values of your own lab.
            """;

    /** The title of the talk for which the trainer's copy has notes. */
    private static final String OPENING_TALK = "Why a cluster needs consensus";

    /** A placeholder without a value is written in capitals. */
    private static final LessonPlaceholders CAPITALS =
            new LessonPlaceholders(ObservedLab.NOTHING, Map.of("etcdutl", "etcdutl"));

    public String render() {
        var title = plan.agenda().title() + (hasAnswers ? " (trainer's copy)" : "");
        var body = new StringBuilder(toHtml(List.of("# " + title, schedule(), INTRODUCTION)));
        // The summaries answer the predictions, so they come last.
        var summaries = new StringBuilder(toHtml(List.of("## Summaries")));
        for (var entry : plan.entries()) {
            if (hasAnswers
                    && entry.item().kind().equals("talk")
                    && entry.title().equals(OPENING_TALK)) {
                body.append(toHtml(List.of(readResource("opening-talk.md"))));
            }
            for (var exercise : entry.exercises()) {
                if (!exercise.isIncident()) {
                    var lesson = exercise.parse();
                    body.append(renderLesson(lesson, entry.isOwn()));
                    summaries.append(toHtml(List.of("### " + lesson.title(), lesson.why())));
                    summaries.append(entry.isOwn() ? "" : HandoutFigures.drawSummary(lesson.name()));
                } else if (hasAnswers) {
                    body.append(renderIncident(exercise.parseIncident()));
                }
            }
        }
        body.append(summaries).append(toHtml(List.of(readResource("command-sheet.md"))));
        return PAGE.formatted(HtmlEscapers.htmlEscaper().escape(title), body);
    }

    /** Each part is rendered alone, so that an open fence in one text cannot swallow the rest. */
    private static String toHtml(List<String> parts) {
        return parts.stream().map(CAPITALS::expand).map(MarkdownHtml::of).collect(Collectors.joining("\n"));
    }

    private static String readResource(String name) {
        try (var file = Objects.requireNonNull(HandoutWriter.class.getResourceAsStream(name))) {
            return new String(file.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String schedule() {
        var table = new StringBuilder("| time | what |\n| --- | --- |\n");
        for (var entry : plan.entries()) {
            var item = entry.item();
            var what = switch (item.kind()) {
                case "lesson" -> "%s (`%s`)".formatted(entry.title(), item.name());
                case "incident" -> hasAnswers ? "incident `" + item.name() + "`" : "an incident";
                case "talk" -> "talk: " + entry.title();
                default -> "break";
            };
            var engine = item.engine().isEmpty() ? "" : ", on " + item.engine();
            table.append("| %s | %s%s |\n".formatted(entry.time(), what.replace("|", "\\|"), engine));
        }
        return table.toString();
    }

    private String renderLesson(Lesson lesson, boolean isOwn) {
        var head = toHtml(List.of("## " + lesson.title(), lesson.goal())) + HandoutFigures.drawStart(lesson, isOwn);
        var parts = new ArrayList<String>();
        for (int number = 1; number <= lesson.steps().size(); number++) {
            var step = lesson.step(number);
            // As on the page, the first paragraph sets the scene, and the prediction precedes the task.
            var text = List.of(step.text().strip().split("\\n\\s*\\n", 2));
            boolean hasIntroduction = text.size() == 2 && !text.getFirst().contains("```");
            parts.addAll(List.of("### Step " + number, hasIntroduction ? text.getFirst() : ""));
            step.predict().map(this::prediction).ifPresent(parts::add);
            parts.add(hasIntroduction ? text.getLast() : step.text());
            step.question()
                    .ifPresent(it ->
                            parts.add("> **Question:** %s %s".formatted(it.ask(), String.join(" / ", it.choices()))));
            if (hasAnswers) {
                step.hints().forEach(it -> parts.add("**Hint:** " + it));
                parts.addAll(List.of("**Solution:**", solution(step)));
            }
        }
        return head + toHtml(parts);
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

    private static String renderIncident(IncidentDefinition definition) {
        var incident = definition.incident();
        return toHtml(List.of(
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
                        + (ParsedCommand.CLIENTS.contains(run.command()) ? "" : "labctl ")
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
