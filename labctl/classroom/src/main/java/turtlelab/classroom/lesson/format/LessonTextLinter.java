package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import turtlelab.classroom.lesson.LessonMarkdown;
import turtlelab.common.text.Printable;

/** A linter of the commands and images in a lesson's texts, translations and hints. It runs no command. */
public final class LessonTextLinter {
    private LessonTextLinter() {}

    /** Returns one line for each problem of a valid lesson. */
    public static List<String> findProblems(RawLesson lesson) {
        var problems = new ArrayList<String>();
        new TreeMap<>(lesson.files()).forEach((name, text) -> {
            if (name.endsWith(".md")) {
                problems.addAll(findIn(name, text));
            }
        });
        for (var step : lesson.parse().steps()) {
            step.hints().forEach(it -> problems.addAll(findIn("a hint of '%s'".formatted(step.name()), it)));
        }
        return problems;
    }

    private static List<String> findIn(String place, String markdown) {
        var problems = new ArrayList<String>();
        for (var command : LessonMarkdown.commands(markdown)) {
            LessonCommands.findProblem(command).ifPresent(it -> problems.add("`%s` %s".formatted(command, it)));
        }
        for (var image : LessonMarkdown.images(markdown)) {
            problems.add("the image %s is replaced by its description".formatted(image));
        }
        return problems.stream()
                .map(it -> Printable.line(place + ": " + it, " "))
                .toList();
    }
}
