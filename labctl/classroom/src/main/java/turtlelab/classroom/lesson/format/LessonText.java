package turtlelab.classroom.lesson.format;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.LessonMarkdown;
import turtlelab.classroom.lesson.check.LessonPlaceholders;

/** A lesson's parsed {@code text.md}, with one section per step. */
final class LessonText {
    /** The heading suffix of a section that is shown if its step cannot run on this machine. */
    static final String RECORDED = " (recorded)";

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}&&[^\n\t\u200d]]");

    private final String file;
    private final Map<String, StringBuilder> sections = new HashMap<>();

    private LessonText(String file) {
        this.file = file;
    }

    /** Parses the text, which must have a section for each step and no others. */
    static LessonText read(String file, String text, List<String> steps, List<String> captures) {
        var parsed = new LessonText(file);
        var lines = text.lines().toList();
        var headings = LessonMarkdown.headingLines(text);
        var section = Optional.<StringBuilder>empty();
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            var problem = problem(line, captures);
            if (problem.isPresent()) {
                throw new InvalidLessonException(file, i + 1, problem.get());
            }
            if (headings.contains(i) && line.startsWith("# ")) {
                section = Optional.of(parsed.begin(line.substring(2).strip(), i + 1, steps));
            } else if (section.isPresent()) {
                section.get().append(line).append('\n');
            } else if (!line.isBlank()) {
                throw new InvalidLessonException(file, i + 1, "text needs a heading: # " + steps.getFirst());
            }
        }
        for (var step : steps) {
            if (parsed.of(step).isEmpty()) {
                throw new InvalidLessonException(
                        file, lines.size(), "a text is missing: write it under '# " + step + "'");
            }
        }
        return parsed;
    }

    private StringBuilder begin(String heading, int line, List<String> steps) {
        if (!steps.contains(heading.replace(RECORDED, ""))) {
            throw new InvalidLessonException(file, line, InvalidLessonException.unknown("heading", heading, steps));
        }
        var section = new StringBuilder();
        if (sections.put(heading, section) != null) {
            throw new InvalidLessonException(file, line, "'# %s' appears twice: keep one".formatted(heading));
        }
        return section;
    }

    Optional<String> of(String heading) {
        return Optional.ofNullable(sections.get(heading))
                .map(it -> it.toString().strip())
                .filter(it -> !it.isEmpty());
    }

    /** Returns the first problem in a text that a participant will see. */
    static Optional<String> problem(String text, List<String> captures) {
        var hidden = UNPRINTABLE.matcher(text);
        if (hidden.find()) {
            return Optional.of("the invisible character U+%04X could mislead a terminal: remove it"
                    .formatted(hidden.group().codePointAt(0)));
        }
        var known = Stream.concat(captures.stream(), LessonPlaceholders.examples().stream())
                .toList();
        return LessonPlaceholders.unknown(text, captures).stream()
                .findFirst()
                .map(name -> InvalidLessonException.unknown("placeholder", name, known));
    }
}
